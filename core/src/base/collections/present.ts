/** An object of the values that are there: absent keys stay absent. */
export function present<T extends object>(values: { readonly [K in keyof T]: T[K] | undefined }): T {
  const kept: Partial<T> = {};
  for (const key in values) if (values[key] !== undefined) kept[key] = values[key];
  // Only undefined values were dropped, which `T` allows.
  return kept as T;
}
