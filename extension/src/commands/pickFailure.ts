/** This module asks the questions of *Simulate Failure…*. The texts come from the server, in `regionwise.language`. */
import { type QuickPick, type QuickPickItem, QuickPickItemKind, window } from 'vscode';
import {
  clustersIn,
  type FailureMenu,
  type FailurePart,
  kindsFor,
} from '../../../server/src/protocol/failure-menu';
import { readFailure } from '../../../server/src/protocol/read-failure';
import type { Shown } from '../../../server/src/protocol/requests';
import { downIn, isDown, type Part, runWith } from '../../webview/drawing/down';
import { asText } from './pick';

interface Row extends QuickPickItem {
  readonly part?: FailurePart;
  /** A part that is down. Choosing this row brings the part back. */
  readonly back?: Part;
  readonly typed?: string;
  readonly leadsTo?: 'several' | 'scenarios';
}

/**
 * Asks what should fail and returns the resulting run. One click adds a part to the failure `shown`, or brings a part
 * back. A separate row leads to several parts and the kind of failure. `title` names the topology, which may not be
 * visible. Returns `'nothing'` if the last part is brought back, and undefined if the user cancels.
 */
export async function pickFailure(
  menu: FailureMenu,
  title: string,
  wanted: unknown,
  shown: Shown | undefined,
): Promise<Shown | 'scenarios' | 'nothing' | undefined> {
  const { words } = menu;
  const options = { title, ignoreFocusOut: true };
  const clusters = clustersIn(menu);
  const cluster =
    clusters.length === 0
      ? undefined
      : (clusters.find((id) => id === (wanted ?? menu.down[0]?.cluster)) ??
        (await window.showQuickPick(clusters, { ...options, placeHolder: words.whichCluster })));
  if (cluster === undefined && clusters.length > 0) return undefined;
  const parts = menu.parts.filter((part) => part.cluster === cluster);
  const down = downIn(menu, cluster);
  const running = parts.filter((part) => !isDown(part, down));
  const first = await pickOne(title, words, down, rowsOf(running));
  if (first?.back !== undefined) {
    const fail = down.filter((part) => part !== first.back).map(({ path }) => path);
    return fail.length === 0 ? 'nothing' : { ...shown, fail };
  }
  if (first?.leadsTo === undefined) {
    const added = readFailure(first?.part?.path ?? first?.typed, cluster);
    return added && runWith(menu, shown, added);
  }
  if (first.leadsTo === 'scenarios') return 'scenarios';
  const failed = await pickSeveral(title, words, rowsOf(parts), down);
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
  down: FailureMenu['down'],
  parts: readonly Row[],
): Promise<Row | undefined> {
  const back = down.map((part) => ({
    label: `$(close) ${asText(part.label)}`,
    description: words.bringBack,
    back: part,
  }));
  const rows: readonly Row[] = [
    { label: words.several, leadsTo: 'several' },
    { label: words.scenarios, description: words.scenariosDetail, leadsTo: 'scenarios' },
    ...(back.length === 0 ? [] : [{ label: words.down, kind: QuickPickItemKind.Separator }, ...back]),
    ...parts,
  ];
  const list = createList(title, back.length === 0 ? words.whatFails : words.whatElse, rows);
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
  down: readonly Part[],
): Promise<FailurePart[] | undefined> {
  const list = createList(title, words.whichParts, rows);
  list.canSelectMany = true;
  // The rows are ordered coarse to fine, so a zone that is down is selected instead of its machines.
  const ticked: FailurePart[] = [];
  for (const { part } of rows) if (part && isDown(part, down) && !isDown(part, ticked)) ticked.push(part);
  list.selectedItems = rows.filter(({ part }) => part && ticked.includes(part));
  return show(list, () => {
    const rows = list.selectedItems.length > 0 ? list.selectedItems : list.activeItems;
    const parts = rows.flatMap(({ part }) => part ?? []);
    if (parts.length > 0) return parts;
    list.title = words.tickOne;
    return undefined;
  });
}

function createList(title: string, placeholder: string, items: readonly Row[]): QuickPick<Row> {
  // Keep the list open when it loses the focus, because a report takes the focus back between two questions.
  const settings = { title, placeholder, items, matchOnDescription: true, ignoreFocusOut: true };
  return Object.assign(window.createQuickPick<Row>(), settings);
}

/** Shows a list until `accepted` returns an answer or the user closes the list. */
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
