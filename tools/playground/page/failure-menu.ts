import type { Run, ScenarioChoice } from '../../../server/src/protocol/requests';
import { runName } from '../../../server/src/protocol/run-name';

/** The menu of what can be played. Its first entry is that nothing is. */
export class FailureMenu {
  private runs: Run[] = [];
  /** Gets the next choice instead, until the menu is left. */
  private asker: ((run: Run) => void) | undefined;

  constructor(
    private readonly select: HTMLSelectElement,
    onChoose: (run: Run | undefined) => void,
  ) {
    select.addEventListener('change', () => {
      const run = this.runs[Number(select.value || -1)];
      if (run !== undefined && this.asker !== undefined) this.asker(run);
      else onChoose(run);
      this.asker = undefined;
    });
    select.addEventListener('blur', () => {
      this.asker = undefined;
    });
  }

  focus(asker?: (run: Run) => void): void {
    this.select.focus();
    this.asker = asker;
  }

  offer(choices: readonly ScenarioChoice[], played: Run | undefined): void {
    this.runs = [];
    const option = (text: string, run: Run) => {
      const isPlayed = played !== undefined && isSame(run, played);
      return new Option(text, String(this.runs.push(run) - 1), isPlayed, isPlayed);
    };
    const entries = choices.map(({ label, runs }) => {
      const [only, second] = runs;
      if (only !== undefined && second === undefined) return option(label, only.run);
      const group = Object.assign(document.createElement('optgroup'), { label });
      group.append(...runs.map((one) => option(`${one.label} · ${one.detail}`, one.run)));
      return group;
    });
    this.select.replaceChildren(...[...this.select.children].slice(0, 1), ...entries);
  }
}

/** What is chosen in the drawing is a crash; an offer names its cluster only where there are several. */
function isSame(offered: Run, played: Run): boolean {
  const nameOf = (run: Run) => runName({ how: 'crash', ...run });
  return nameOf(offered) === nameOf(played) && (offered.cluster ?? played.cluster) === played.cluster;
}
