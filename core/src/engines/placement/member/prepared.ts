export const prepareTimeoutMs = 5 * 60_000;
