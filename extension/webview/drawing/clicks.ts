/** Runs inside the page of the report: a click in a drawing fails a part or brings it back, and the host draws the page anew. */
import type { DownMessage } from '../messages';
import { afterClick, isDown, type Part } from './down';

/** Connects the drawings of a cluster. That of a scenario or an operation keeps its answers for one part alone. */
export function connectClicks(cluster: HTMLElement, send: (message: DownMessage) => void): void {
  const all = (selector: string, scope: Element = cluster) => [
    ...scope.querySelectorAll<HTMLButtonElement>(selector),
  ];
  const drawings = all('.topology[data-cluster]').filter(
    (drawing) => drawing.closest('.simulation')?.querySelector('.down') !== null,
  );
  const id = drawings[0]?.dataset.cluster;
  if (id === undefined) return;
  const chips = all('.down [data-part-down]');
  let down = chips.map(partOf);

  const change = (after: Part[]) => {
    const pathsOnlyIn = (parts: Part[], others: Part[]) =>
      parts.map(({ path }) => path).filter((path) => !others.some((other) => other.path === path));
    const [add, remove] = [pathsOnlyIn(after, down), pathsOnlyIn(down, after)];
    send({ type: 'down', cluster: id, isFirst: down.length === 0, add, remove });
    down = after;
    markOutdated();
    for (const drawing of drawings) drawAhead(drawing, down);
  };

  for (const chip of chips) {
    chip.disabled = false;
    chip.addEventListener('click', () => change(down.filter(({ path }) => path !== partOf(chip).path)));
  }
  for (const drawing of drawings) {
    drawing.classList.add('live');
    const buttons = all('[data-fail]', drawing);
    // The overview shows the cluster as it runs, also while a failure is simulated.
    const showsDown = () => drawing.matches('.simulation *, .choosing');
    for (const button of buttons) {
      const part = partOf(button);
      button.ariaPressed = String(showsDown() && isDown(part, down));
      button.addEventListener('click', () => {
        if (!showsDown() && isDown(part, down)) return all('[data-tab=failures]')[0]?.click();
        // Safari does not focus a button on a click.
        button.focus();
        change(afterClick(part, down, buttons.map(partOf)));
      });
    }
  }
}

/** Fades the answers until the next page comes. */
export function markOutdated(): void {
  document.querySelector('main')?.setAttribute('aria-busy', 'true');
}

function drawAhead(drawing: HTMLElement, down: readonly Part[]): void {
  drawing.classList.add('choosing');
  const falling = new Set(down.flatMap(({ nodes }) => nodes));
  for (const node of drawing.querySelectorAll<HTMLElement>('[data-node]'))
    node.classList.toggle('falls', falling.has(node.dataset.node ?? ''));
  for (const button of drawing.querySelectorAll<HTMLElement>('[data-fail]'))
    button.ariaPressed = String(isDown(partOf(button), down));
}

function partOf({ dataset }: HTMLElement): Part {
  return { path: dataset.fail ?? dataset.partDown ?? '', nodes: dataset.nodes?.split(' ') ?? [] };
}
