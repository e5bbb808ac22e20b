/** Decides which members may lead PD. The waits, the cuts and the simulator all ask this file. */

export interface PdLeaderFacts {
  /** The id of the PD member that leads, if a file names it. */
  readonly pdLeader: string | undefined;
  /** The `leader_priority` of the members, by their ids. A member that is left out has 0. */
  readonly pdPriorities: ReadonlyMap<string, number>;
}

/**
 * Returns those of the members that may lead: the known leader, or else those with the highest priority. `members` are
 * the ones that are able to. A member takes over from a leader of lower priority. Source: tikv/pd, `CheckPriority`.
 */
export function possiblePdLeaders<Member extends { readonly id: string | undefined }>(
  { pdLeader, pdPriorities }: PdLeaderFacts,
  members: readonly Member[],
): Member[] {
  const known = members.filter(({ id }) => id !== undefined && id === pdLeader);
  if (known.length > 0) return known;
  const priorityOf = ({ id = '' }: Member) => pdPriorities.get(id) ?? 0;
  const highest = Math.max(...members.map(priorityOf));
  return members.filter((member) => priorityOf(member) === highest);
}
