/** Objectives of a plan that can be judged. */
export const judgedObjectives = ['survive', 'rto', 'rpo', 'restore', 'p99', 'headroom'] as const;

export type JudgedObjective = (typeof judgedObjectives)[number];
