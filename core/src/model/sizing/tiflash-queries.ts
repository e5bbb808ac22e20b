/** Each key of `observed` with the resource that it measures. */
export const tiflashMeasures = [
  ['tiflashCpu', 'cpu'],
  ['tiflashDiskBandwidth', 'disk-bandwidth'],
  ['tiflashNetwork', 'network'],
] as const;
