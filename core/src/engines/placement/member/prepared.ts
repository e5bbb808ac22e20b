/** The longest time that a new PD leader waits for the Regions' heartbeats before it starts to schedule. */
export const prepareTimeoutMs = 5 * 60_000;
