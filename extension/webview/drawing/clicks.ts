/**
 * This module runs inside the report's page. A click in a drawing fails or restores a part, and the host sends the
 * answer.
 */
import { on, prepare } from '../../../server/src/protocol/page-events';
import type { DownMessage } from '../messages';
import { turnTo } from '../swap/turn-to';
import { afterClick, isDown, type Part } from './down';

/** The parts that are down in each cluster, according to the last answer and the clicks since then. */
const downIn = new WeakMap<Element, readonly Part[]>();

/** Makes the drawings clickable. The drawing of a scenario or an operation keeps its popups for single failures instead. */
export function connectClicks(send: (message: DownMessage, clicked: HTMLElement) => void): void {
  prepare('.cluster', (cluster) => {
    const chips = all<HTMLButtonElement>(cluster, '.down [data-part-down]');
    const down = chips.map(partOf);
    downIn.set(cluster, down);
    for (const chip of chips) chip.disabled = false;
    for (const drawing of all(cluster, '.topology[data-cluster]')) {
      if (drawing.closest('.simulation')?.querySelector('.down') === null) continue;
      drawing.classList.add('live');
      press(drawing, showsDown(drawing) ? down : []);
    }
  });
  on('click', '.topology.live [data-fail], [data-part-down]', (button) => {
    const [cluster, drawing] = [button.closest('.cluster'), button.closest('.topology')];
    const drawings = all(cluster, '.topology.live');
    const id = drawings[0]?.dataset.cluster;
    if (cluster === null || id === undefined) return;
    const [part, down = []] = [partOf(button), downIn.get(cluster)];
    if (drawing !== null && !showsDown(drawing) && isDown(part, down)) return turnTo('failures');
    // Safari does not focus a button on a click.
    button.focus({ preventScroll: true });
    const after =
      drawing === null
        ? down.filter(({ path }) => path !== part.path)
        : afterClick(part, down, all(drawing, '[data-fail]').map(partOf));
    const [add, remove] = [pathsOnlyIn(after, down), pathsOnlyIn(down, after)];
    send({ type: 'down', cluster: id, isFirst: down.length === 0, add, remove }, button);
    downIn.set(cluster, after);
    for (const each of drawings) drawAhead(each, after);
  });
}

/** Returns true if a drawing shows the simulated failure. The overview's drawing shows the real state instead. */
function showsDown(drawing: Element): boolean {
  return drawing.matches('.simulation *, .choosing');
}

function pathsOnlyIn(parts: readonly Part[], others: readonly Part[]): string[] {
  return parts.map(({ path }) => path).filter((path) => !others.some((other) => other.path === path));
}

function drawAhead(drawing: HTMLElement, down: readonly Part[]): void {
  drawing.classList.add('choosing');
  const falling = new Set(down.flatMap(({ nodes }) => nodes));
  for (const node of all(drawing, '[data-node]'))
    node.classList.toggle('falls', falling.has(node.dataset.node ?? ''));
  press(drawing, down);
}

function press(drawing: HTMLElement, down: readonly Part[]): void {
  for (const button of all(drawing, '[data-fail]')) button.ariaPressed = String(isDown(partOf(button), down));
}

function partOf({ dataset }: HTMLElement): Part {
  return { path: dataset.fail ?? dataset.partDown ?? '', nodes: dataset.nodes?.split(' ') ?? [] };
}

function all<Found extends HTMLElement>(scope: Element | null, selector: string): Found[] {
  return [...(scope?.querySelectorAll<Found>(selector) ?? [])];
}
