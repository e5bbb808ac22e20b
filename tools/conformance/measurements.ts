/** Returns the folder with our own measurements for a suite. `measurements/README.md` describes them. */
export function measurementsOf(suite: string): string {
  return `tools/conformance/measurements/${suite}`;
}
