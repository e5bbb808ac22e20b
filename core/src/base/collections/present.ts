/** Returns a copy of an object without the keys whose value is undefined. */
export function present<T extends object>(values: { readonly [K in keyof T]: T[K] | undefined }): T {
  const definedValues: Partial<T> = {};
  for (const key in values) if (values[key] !== undefined) definedValues[key] = values[key];
  // Only undefined values were dropped, which `T` allows.
  return definedValues as T;
}
