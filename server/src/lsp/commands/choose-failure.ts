/**
 * Asks the questions of the command *Simulate Failure…*. Each question is a message with buttons, because every editor
 * can show those. A *part* is something that can fail, such as a zone, a machine or a process.
 */
import { clustersIn, type FailureMenu, type FailurePart, kindsFor } from '../../protocol/failure-menu';
import { parseSimulationArguments } from '../../protocol/read-failure';
import type { Run } from '../../protocol/requests';
import { isLink } from '../../protocol/run-name';
import type { Session } from '../session';
import { choiceTitle, chooseItem, chooseTitle, maxChoicesPerPage } from './choose';

/**
 * Asks which part should fail, and returns the parameters for simulating its crash. One menu item lets the user
 * choose several parts and the kind of failure. Another leads to the list of scenarios, and makes this function
 * return `'scenarios'`. Returns undefined if the user cancels.
 */
export async function chooseFailure(
  session: Session,
  menu: FailureMenu,
): Promise<Run | 'scenarios' | undefined> {
  const { words: texts } = menu;
  const clusters = clustersIn(menu);
  const cluster = await chooseTitle(session, texts.whichCluster, clusters);
  if (cluster === undefined && clusters.length > 0) return undefined;
  const parts = menu.parts.filter((part) => part.cluster === cluster);
  const firstChoice = await choosePart(session, texts.whatFails, parts, [
    texts.severalOrKind,
    texts.scenarios,
  ]);
  if (firstChoice === texts.scenarios) return 'scenarios';
  if (typeof firstChoice !== 'string')
    return firstChoice && parseSimulationArguments(firstChoice.path, cluster);
  const failingParts = await chooseSeveral(session, texts, parts);
  if (failingParts === undefined) return undefined;
  const paths = failingParts.map(({ path }) => path);
  if (paths.every(isLink)) return parseSimulationArguments(paths, cluster);
  const kind = await chooseItem(session, texts.how, kindsFor(menu, failingParts));
  return kind && parseSimulationArguments(paths, cluster, kind.how);
}

/** Asks for one part after another, until the user chooses *Nothing else*. Returns undefined if the user cancels. */
async function chooseSeveral(
  session: Session,
  texts: FailureMenu['words'],
  parts: readonly FailurePart[],
): Promise<FailurePart[] | undefined> {
  const failingParts: FailurePart[] = [];
  for (;;) {
    const question = [texts.whichParts, ...failingParts.map(({ label }) => label)].join(' · ');
    const remainingParts = parts.filter((part) => !failingParts.includes(part));
    const choice = await choosePart(
      session,
      question,
      remainingParts,
      failingParts.length > 0 ? [texts.nothingElse] : [],
    );
    if (choice === undefined) return undefined;
    if (typeof choice === 'string') return failingParts;
    failingParts.push(choice);
  }
}

/** Asks for a part or for one of `extraItems`. If the list is longer than a screen, the user first chooses a group. */
async function choosePart(
  session: Session,
  question: string,
  parts: readonly FailurePart[],
  extraItems: readonly string[],
): Promise<FailurePart | string | undefined> {
  const isLong = parts.length + extraItems.length > maxChoicesPerPage;
  const offeredTitles = isLong ? [...new Set(parts.map(({ group }) => group))] : parts.map(choiceTitle);
  const picked = await chooseTitle(session, question, [...offeredTitles, ...extraItems]);
  if (picked === undefined || extraItems.includes(picked)) return picked;
  if (!isLong) return parts.find((part) => choiceTitle(part) === picked);
  const inGroup = parts.filter(({ group }) => group === picked);
  return chooseItem(session, question, inGroup);
}
