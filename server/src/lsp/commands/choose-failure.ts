/** This module asks the questions of *Simulate Failure…* as messages with buttons, which every editor can show. */
import { clustersIn, type FailureMenu, type FailurePart, kindsFor } from '../../protocol/failure-menu';
import { readFailure } from '../../protocol/read-failure';
import type { Run } from '../../protocol/requests';
import type { Session } from '../session';
import { choose, pick, shownMost, titleOf } from './choose';

/**
 * Asks which part of the cluster, such as a zone or a machine, should fail. If the user picks one part, it is
 * simulated as a crash. Another menu item lets the user choose several parts and the kind of failure.
 */
export async function chooseFailure(
  session: Session,
  menu: FailureMenu,
): Promise<Run | 'scenarios' | undefined> {
  const { words } = menu;
  const clusters = clustersIn(menu);
  const cluster = await choose(session, words.whichCluster, clusters);
  if (cluster === undefined && clusters.length > 0) return undefined;
  const parts = menu.parts.filter((part) => part.cluster === cluster);
  const first = await choosePart(session, words.whatFails, parts, [words.several, words.scenarios]);
  if (first === words.scenarios) return 'scenarios';
  if (typeof first !== 'string') return first && readFailure(first.path, cluster);
  const failed = await chooseSeveral(session, words, parts);
  const kind = failed && (await pick(session, words.how, kindsFor(menu, failed)));
  const paths = failed?.map(({ path }) => path);
  return kind && readFailure(paths, cluster, kind.how);
}

async function chooseSeveral(
  session: Session,
  words: FailureMenu['words'],
  parts: readonly FailurePart[],
): Promise<FailurePart[] | undefined> {
  const failed: FailurePart[] = [];
  for (;;) {
    const question = [words.whichParts, ...failed.map(({ label }) => label)].join(' · ');
    const left = parts.filter((part) => !failed.includes(part));
    const next = await choosePart(session, question, left, failed.length > 0 ? [words.nothingElse] : []);
    if (next === undefined) return undefined;
    if (typeof next === 'string') return failed;
    failed.push(next);
  }
}

/** Asks for a part or for one of `others`. If the list is longer than a screen, the user first chooses a group. */
async function choosePart(
  session: Session,
  question: string,
  parts: readonly FailurePart[],
  others: readonly string[],
): Promise<FailurePart | string | undefined> {
  const isLong = parts.length + others.length > shownMost;
  const offered = isLong ? [...new Set(parts.map(({ group }) => group))] : parts.map(titleOf);
  const picked = await choose(session, question, [...offered, ...others]);
  if (picked === undefined || others.includes(picked)) return picked;
  if (!isLong) return parts.find((part) => titleOf(part) === picked);
  const inGroup = parts.filter(({ group }) => group === picked);
  return pick(session, question, inGroup);
}
