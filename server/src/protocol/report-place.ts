/** This module defines where a report can open. */

import { type ReportTab, readTab } from './requests';

/** The topics that a report can open first, each with the tab that has it. */
export const reportTopics = {
  findings: 'overview',
  bill: 'overview',
  disks: 'capacity',
  memory: 'capacity',
  cpu: 'capacity',
} as const satisfies Record<string, ReportTab>;

/** Where a report opens: on a tab, or on one topic of a tab. */
export type ReportPlace = ReportTab | keyof typeof reportTopics;

/** Validates a command's argument. Returns undefined if it names neither a tab nor a topic. */
export function readPlace(value: unknown): ReportPlace | undefined {
  return readTab(value) ?? (Object.keys(reportTopics) as ReportPlace[]).find((topic) => topic === value);
}

/** Returns the tab that shows a place. */
export function tabOf(place: ReportPlace): ReportTab {
  const tabs: Partial<Record<ReportPlace, ReportTab>> = reportTopics;
  return tabs[place] ?? readTab(place) ?? 'overview';
}
