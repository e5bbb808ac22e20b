/**
 * The default network round trips in ms between hosts, zones and cloud regions. They are assumptions that fit the
 * requirements in TiDB's documentation (dr-solution-introduction): below 1.5 ms between the zones of a city, and about
 * 30 ms between regions.
 */
export const usualRoundTripMs = {
  host: { low: 0.1, mid: 0.2, high: 0.4 },
  zone: { low: 0.5, mid: 1, high: 1.5 },
  region: { low: 10, mid: 30, high: 70 },
} as const;
