/** The fraction of each disk that is assumed to be in use if no file states it, as a low, middle and high estimate. */
export const assumedFill = { low: 0.4, mid: 0.6, high: 0.75 } as const;
