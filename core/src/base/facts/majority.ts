/** Returns how many members of a Raft group, such as a Region's voters or PD's members, are needed for it to serve. */
export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** Returns how many members a Raft group can lose and still have a majority. */
export function spareMembers(members: number): number {
  return members - majority(members);
}
