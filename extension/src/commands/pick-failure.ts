/**
 * Asks the questions of *Simulate Failure…*. A part is something that can fail, such as a zone, a link or a
 * machine. The server sends a `FailureMenu` that lists the parts. Its field `words` has all texts to show, in the
 * language of the setting `regionwise.language`.
 */
import { type QuickPick, type QuickPickItem, QuickPickItemKind, window } from 'vscode';
import {
  clustersIn,
  type FailureKind,
  type FailureMenu,
  type FailurePart,
  kindsFor,
} from '../../../server/src/protocol/failure-menu';
import { parseSimulationArguments } from '../../../server/src/protocol/read-failure';
import type { ShownSimulations } from '../../../server/src/protocol/requests';
import { isLink } from '../../../server/src/protocol/run-name';
import {
  downIn,
  type FailablePart,
  isDown,
  leadsNowhere,
  runWith,
  withParts,
} from '../../webview/drawing/down';
import { escapeIcons } from './pick';
import { rankedRows } from './rank-rows';

interface Row extends QuickPickItem {
  /** The part that this row takes down. */
  readonly part?: FailurePart;
  /** A part that is down. Choosing this row brings the part back. */
  readonly partToRestore?: FailablePart;
  /** A failure that the user typed, such as `zone=z1`. */
  readonly typed?: string;
  /** The list that this row opens: one for choosing several parts, the scenarios, or the parts for a kind of failure. */
  readonly leadsTo?: 'several' | 'scenarios' | FailureKind;
}

/**
 * Asks what should fail. `displayedRun` is the simulation that is shown now. Picking a part adds it to that
 * simulation's failure, or brings the part back if it is down. Separate rows lead to several parts and to the other
 * kinds of failure. `title` names the topology, whose file may not be visible. The result is one of:
 * - the run to simulate;
 * - `'nothing'`, if no part is down any more;
 * - `'scenarios'`, if the user asks for the list of scenarios;
 * - undefined, if the user cancels.
 */
export async function pickFailure(
  menu: FailureMenu,
  title: string,
  wantedCluster: unknown,
  displayedRun: ShownSimulations | undefined,
): Promise<ShownSimulations | 'scenarios' | 'nothing' | undefined> {
  const { words } = menu;
  const options = { title, ignoreFocusOut: true };
  // The list is empty if the file has only one cluster.
  const clusters = clustersIn(menu);
  const cluster =
    clusters.length === 0
      ? undefined
      : (clusters.find((id) => id === (wantedCluster ?? menu.down[0]?.cluster)) ??
        (await window.showQuickPick(clusters, { ...options, placeHolder: words.whichCluster })));
  if (cluster === undefined && clusters.length > 0) return undefined;
  const parts = menu.parts.filter((part) => part.cluster === cluster);
  const down = downIn(menu, cluster);
  const runningParts = parts.filter((part) => !isDown(part, down) && !leadsNowhere(part, down));
  const pickedRow = await pickOne(title, menu, down, rowsOf(runningParts));
  if (pickedRow?.partToRestore !== undefined) {
    const fail = down.filter((part) => part !== pickedRow.partToRestore).map(({ path }) => path);
    return fail.length === 0 ? 'nothing' : withParts(displayedRun, fail);
  }
  if (pickedRow?.leadsTo === undefined) {
    const added = parseSimulationArguments(pickedRow?.part?.path ?? pickedRow?.typed, cluster);
    return added && runWith(menu, displayedRun, added);
  }
  if (pickedRow.leadsTo === 'scenarios') return 'scenarios';
  if (pickedRow.leadsTo !== 'several') return pickFailingAs(pickedRow.leadsTo, menu, parts);
  const failed = await pickSeveral(title, words, rowsOf(parts), down);
  return parseSimulationArguments(
    failed?.filter((part) => !leadsNowhere(part, failed)).map(({ path }) => path),
    cluster,
  );
}

/** Asks which part fails in this way, and returns that failure alone. */
async function pickFailingAs(
  kind: FailureKind,
  menu: FailureMenu,
  parts: readonly FailurePart[],
): Promise<ShownSimulations | undefined> {
  const rows = rowsOf(parts.filter((part) => kindsFor(menu, [part]).includes(kind)));
  const list = createList(`${kind.label} · ${kind.detail}`, menu.words.whatFails, rows);
  showBestFirst(list, (typed) => matchingRows(rows, typed));
  const part = await show(list, () => list.selectedItems[0]?.part);
  return part && parseSimulationArguments(part.path, part.cluster, isLink(part.path) ? undefined : kind.how);
}

/** Returns a row for each part, with a heading wherever a new group begins. */
function rowsOf(parts: readonly FailurePart[]): Row[] {
  return parts.flatMap((part, index): Row[] => {
    const row = { label: escapeIcons(part.label), description: escapeIcons(part.detail), part };
    const heading = { label: part.group, kind: QuickPickItemKind.Separator };
    return part.group === parts[index - 1]?.group ? [row] : [heading, row];
  });
}

function pickOne(
  title: string,
  { words, kinds }: FailureMenu,
  down: FailureMenu['down'],
  partRows: readonly Row[],
): Promise<Row | undefined> {
  const restoreRows = down.map((part) => ({
    label: `$(close) ${escapeIcons(part.label)}`,
    description: words.bringBack,
    partToRestore: part,
  }));
  const rows: readonly Row[] = [
    { label: words.several, leadsTo: 'several' },
    { label: words.scenarios, description: words.scenariosDetail, leadsTo: 'scenarios' },
    ...(restoreRows.length === 0
      ? []
      : [{ label: words.down, kind: QuickPickItemKind.Separator }, ...restoreRows]),
    ...partRows,
    { label: words.otherKinds, kind: QuickPickItemKind.Separator },
    ...kinds.slice(1).map((kind) => ({ label: `${kind.label}…`, description: kind.detail, leadsTo: kind })),
  ];
  const list = createList(title, restoreRows.length === 0 ? words.whatFails : words.whatElse, rows);
  showBestFirst(list, (typed) =>
    typed.includes('=')
      ? [{ label: escapeIcons(typed), description: words.asTyped, alwaysShow: true, typed }]
      : matchingRows(rows, typed),
  );
  return show(list, () => list.selectedItems[0]);
}

/** Returns the rows in their order for a typed text. That order mixes the groups, so it has no headings. */
function matchingRows(rows: readonly Row[], typed: string): readonly Row[] {
  return typed === ''
    ? rows
    : rankedRows(
        rows.filter(({ kind }) => kind !== QuickPickItemKind.Separator),
        typed,
      );
}

/** Replaces the order of VS Code, which is alphabetical and so puts the link z1–z2 before the zone z2. */
function showBestFirst(list: QuickPick<Row>, rowsFor: (typed: string) => readonly Row[]): void {
  // The types of VS Code lack this option.
  Object.assign(list, { sortByLabel: false });
  list.onDidChangeValue((value) => {
    list.items = rowsFor(value.trim());
  });
}

function pickSeveral(
  title: string,
  words: FailureMenu['words'],
  rows: readonly Row[],
  down: readonly FailablePart[],
): Promise<FailurePart[] | undefined> {
  const list = createList(title, words.whichParts, rows);
  list.canSelectMany = true;
  // Preselect the parts that are down. Larger parts come first, so a zone that is down is selected instead of its
  // machines.
  const preselected: FailurePart[] = [];
  for (const { part } of rows)
    if (part && isDown(part, down) && !isDown(part, preselected)) preselected.push(part);
  list.selectedItems = rows.filter(({ part }) => part && preselected.includes(part));
  return show(list, () => {
    const rows = list.selectedItems.length > 0 ? list.selectedItems : list.activeItems;
    const parts = rows.flatMap(({ part }) => part ?? []);
    if (parts.length > 0) return parts;
    list.title = words.tickOne;
    return undefined;
  });
}

function createList(title: string, placeholder: string, items: readonly Row[]): QuickPick<Row> {
  // Keep the list open when it loses the focus, because an open report may take the focus between two questions.
  const settings = { title, placeholder, items, matchOnDescription: true, ignoreFocusOut: true };
  return Object.assign(window.createQuickPick<Row>(), settings);
}

/** Shows a list until the user accepts it and `readAnswer` returns an answer, or until the user closes it. */
function show<Answer>(
  list: QuickPick<Row>,
  readAnswer: () => Answer | undefined,
): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    const finish = (answer: Answer | undefined) => {
      resolve(answer);
      list.dispose();
    };
    list.onDidAccept(() => {
      const answer = readAnswer();
      if (answer !== undefined) finish(answer);
    });
    list.onDidHide(() => finish(undefined));
    list.show();
  });
}
