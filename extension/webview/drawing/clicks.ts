/**
 * Handles clicks in the drawing of a cluster, inside the report's page. Clicking a *part* (a zone, a machine or an
 * instance) takes it down or brings it back. The extension then answers with a new report.
 */
import { markFallingNodes } from '../../../server/src/protocol/page/falling-nodes';
import { on, prepare } from '../../../server/src/protocol/page-events';
import type { DownMessage } from '../messages';
import { openReportTab } from '../swap/open-tab';
import { afterClick, type FailablePart, isDown } from './down';

/** The parts that are down in each cluster, according to the last answer and the clicks since then. */
const downPartsByCluster = new WeakMap<Element, readonly FailablePart[]>();

/** Makes the drawings clickable. */
export function connectClicks(send: (message: DownMessage, clicked: HTMLElement) => void): void {
  // `prepare` runs for each matching element, in this report and in later ones.
  prepare('.cluster', makeClickable);
  // Each part's button has the part's path: in `data-fail` within a drawing, and in `data-part-down` in the list.
  on('click', '.topology.live [data-fail], [data-part-down]', (button) => {
    const [cluster, drawing] = [button.closest('.cluster'), button.closest('.topology')];
    const drawings = queryAll(cluster, '.topology.live');
    const clusterId = drawings[0]?.dataset.cluster;
    if (cluster === null || clusterId === undefined) return;
    const [part, down = []] = [partOf(button), downPartsByCluster.get(cluster)];
    // The overview's drawing does not show simulated failures. If the clicked part is already down, open the *Failures*
    // tab, which does.
    if (drawing !== null && !showsSimulation(drawing) && isDown(part, down)) return openReportTab('failures');
    // Focus the button explicitly, because Safari does not do so on a click.
    button.focus({ preventScroll: true });
    // A button outside a drawing is in the list of failed parts, and restores its part.
    const downAfterClick =
      drawing === null
        ? down.filter(({ path }) => path !== part.path)
        : afterClick(part, down, queryAll(drawing.closest('.panel'), '[data-fail]').map(partOf));
    const [add, remove] = [pathsOnlyIn(downAfterClick, down), pathsOnlyIn(down, downAfterClick)];
    send({ type: 'down', cluster: clusterId, isFirst: down.length === 0, add, remove }, button);
    downPartsByCluster.set(cluster, downAfterClick);
    for (const liveDrawing of drawings) previewFailure(liveDrawing, downAfterClick);
  });
}

/** Enables the buttons of a cluster's drawings, and presses those of the parts that are down. */
export function makeClickable(cluster: HTMLElement): void {
  // `.down` lists the failed parts, each as a button that restores it.
  const restoreButtons = queryAll<HTMLButtonElement>(cluster, '.down [data-part-down]');
  const down = restoreButtons.map(partOf);
  downPartsByCluster.set(cluster, down);
  for (const restoreButton of restoreButtons) restoreButton.disabled = false;
  for (const drawing of queryAll(cluster, '.topology[data-cluster]')) {
    // A simulation without a `.down` list shows a scenario or an operation. Its drawing does not become clickable,
    // and keeps its popups for single failures.
    if (drawing.closest('.simulation')?.querySelector('.down') === null) {
      for (const part of queryAll(drawing, '[aria-pressed]')) part.ariaPressed = null;
      continue;
    }
    drawing.classList.add('live');
    setPressedButtons(drawing, showsSimulation(drawing) ? down : []);
  }
}

/** Returns true if a drawing shows a simulated failure or a preview of one (`.choosing`), rather than the real state. */
function showsSimulation(drawing: Element): boolean {
  return drawing.matches('.simulation *, .choosing');
}

function pathsOnlyIn(parts: readonly FailablePart[], others: readonly FailablePart[]): string[] {
  return parts.map(({ path }) => path).filter((path) => !others.some((other) => other.path === path));
}

/** Shows the failed parts in a drawing at once, before the new report arrives. */
function previewFailure(drawing: HTMLElement, down: readonly FailablePart[]): void {
  markFallingNodes(drawing, new Set(down.flatMap(({ nodes }) => nodes)));
  setPressedButtons(drawing, down);
}

function setPressedButtons(drawing: HTMLElement, down: readonly FailablePart[]): void {
  for (const button of queryAll(drawing, '[data-fail]')) {
    const isPressed = String(isDown(partOf(button), down));
    if (button.ariaPressed !== isPressed) button.ariaPressed = isPressed;
  }
}

function partOf({ dataset }: HTMLElement): FailablePart {
  return { path: dataset.fail ?? dataset.partDown ?? '', nodes: dataset.nodes?.split(' ') ?? [] };
}

function queryAll<Found extends HTMLElement>(scope: Element | null, selector: string): Found[] {
  return [...(scope?.querySelectorAll<Found>(selector) ?? [])];
}
