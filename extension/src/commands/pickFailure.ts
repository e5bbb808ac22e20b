/** The questions of *Simulate Failure…*. Their words come from the server, so they follow `regionwise.language`. */
import { type QuickPick, type QuickPickItem, QuickPickItemKind, window } from 'vscode';
import {
  clustersIn,
  type FailureMenu,
  type FailurePart,
  kindsFor,
} from '../../../server/src/protocol/failure-menu';
import { readFailure } from '../../../server/src/protocol/read-failure';
import type { Run } from '../../../server/src/protocol/requests';
import { asText } from './pick';

interface Row extends QuickPickItem {
  readonly part?: FailurePart;
  readonly typed?: string;
  readonly leadsTo?: 'several' | 'scenarios';
}

/**
 * One part crashes with one click. Several parts and the kind of failure are behind the first row. `title` names the
 * topology, which may be out of sight. Nothing where the reader gives up.
 */
export async function pickFailure(
  menu: FailureMenu,
  title: string,
  wanted: unknown,
): Promise<Run | 'scenarios' | undefined> {
  const { words } = menu;
  const options = { title, ignoreFocusOut: true };
  const clusters = clustersIn(menu);
  const cluster =
    clusters.length === 0
      ? undefined
      : (clusters.find((id) => id === wanted) ??
        (await window.showQuickPick(clusters, { ...options, placeHolder: words.whichCluster })));
  if (cluster === undefined && clusters.length > 0) return undefined;
  const rows = rowsOf(menu.parts.filter((part) => part.cluster === cluster));
  const first = await pickOne(title, words, rows);
  if (first?.leadsTo === undefined) return readFailure(first?.part?.path ?? first?.typed, cluster);
  if (first.leadsTo === 'scenarios') return 'scenarios';
  const failed = await pickSeveral(title, words, rows);
  if (failed === undefined) return undefined;
  const kinds = kindsFor(menu, failed).map(({ how, label, detail }) => ({ how, label, description: detail }));
  const kind = await window.showQuickPick(kinds, {
    ...options,
    title: failed.map(({ label }) => label).join(' + '),
    placeHolder: words.how,
  });
  const paths = failed.map(({ path }) => path);
  return kind && readFailure(paths, cluster, kind.how);
}

function rowsOf(parts: readonly FailurePart[]): Row[] {
  return parts.flatMap((part, at): Row[] => {
    const row = { label: asText(part.label), description: asText(part.detail), part };
    const heading = { label: part.group, kind: QuickPickItemKind.Separator };
    return part.group === parts[at - 1]?.group ? [row] : [heading, row];
  });
}

function pickOne(
  title: string,
  words: FailureMenu['words'],
  parts: readonly Row[],
): Promise<Row | undefined> {
  const rows: readonly Row[] = [
    { label: words.several, leadsTo: 'several' },
    { label: words.scenarios, description: words.scenariosDetail, leadsTo: 'scenarios' },
    ...parts,
  ];
  const list = createList(title, words.whatFails, rows);
  list.onDidChangeValue((value) => {
    const typed = value.trim();
    const row = { label: asText(typed), description: words.asTyped, alwaysShow: true, typed };
    if (typed.includes('=')) list.items = [row];
    else if (list.items.length !== rows.length) list.items = rows;
  });
  return show(list, () => list.selectedItems[0]);
}

function pickSeveral(
  title: string,
  words: FailureMenu['words'],
  rows: readonly Row[],
): Promise<FailurePart[] | undefined> {
  const list = createList(title, words.whichParts, rows);
  list.canSelectMany = true;
  return show(list, () => {
    const rows = list.selectedItems.length > 0 ? list.selectedItems : list.activeItems;
    const parts = rows.flatMap(({ part }) => part ?? []);
    if (parts.length > 0) return parts;
    list.title = words.tickOne;
    return undefined;
  });
}

function createList(title: string, placeholder: string, items: readonly Row[]): QuickPick<Row> {
  // A button of the report may have asked, and the report takes the focus back between two questions.
  const settings = { title, placeholder, items, matchOnDescription: true, ignoreFocusOut: true };
  return Object.assign(window.createQuickPick<Row>(), settings);
}

/** The list stays open until `accepted` has an answer, or the reader closes it. */
function show<Answer>(list: QuickPick<Row>, accepted: () => Answer | undefined): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    const end = (answer: Answer | undefined) => {
      resolve(answer);
      list.dispose();
    };
    list.onDidAccept(() => {
      const answer = accepted();
      if (answer !== undefined) end(answer);
    });
    list.onDidHide(() => end(undefined));
    list.show();
  });
}
