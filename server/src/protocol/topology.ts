/** Asks which topology an open document is about: its own, that of a plan, or the one that a scenario names. */
export const topologyRequest = 'regionwise/topology';

export interface TopologyParams {
  readonly uri: string;
}

/** Null where the document belongs to no cluster. The topology need not be open. */
export type TopologyAnswer = { readonly uri: string } | null;
