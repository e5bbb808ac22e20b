/** Draws the line above the headline of a maintenance, which chooses what stops and for how long. */

import {
  formatIn,
  groupBy,
  joinList,
  type Language,
  printDuration,
  render,
  type Template,
  tr,
} from '#core/base';
import type { MaintenanceResult } from '#core/model';
import type { FailurePart } from '../../protocol/failure-menu';
import type { Run } from '../../protocol/requests';
import { editorRequestButton, type View } from '../links';
import { html, type Markup } from '../markup';

const messages = {
  one: tr('Maintenance of {what} for {time}'),
  each: tr('Maintenance of {what} for {time} each'),
  what: tr('What stops'),
  whatElse: tr('What else stops'),
  time: tr('How long each machine stays off'),
  add: tr('and…'),
  remove: tr('Leave it running'),
};

const everything: Readonly<Record<MaintenanceResult['kind'], readonly [plain: Template, counted: Template]>> =
  {
    machine: [tr('all machines'), tr('all {count} machines')],
    node: [tr('all Nodes'), tr('all {count} Nodes')],
    pod: [tr('all Pods'), tr('all {count} Pods')],
  };

const usualMinutes = [5, 10, 15, 20, 30, 45, 60, 120, 240, 480];

const minuteMs = 60_000;

type Part = Pick<FailurePart, 'path' | 'label'>;

export interface ChosenStop {
  readonly run: Run;
  /** All that can be named. */
  readonly parts: readonly FailurePart[];
  /** What the run names. Empty if every machine stops. */
  readonly named: readonly Part[];
}

/** Returns the line. Each named part has its own list, and one more list adds a part. A saved page has only the words. */
export function maintenanceControls(result: MaintenanceResult, chosen: ChosenStop, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { parts, named } = chosen;
  const count = result.waves.flatMap(({ machines }) => machines).length + result.blocked.length;
  const [plain, counted] = everything[result.kind];
  const all = named.length === 0 && count > 1 ? format(counted, { count }) : format(plain);
  const sentence = count > 1 ? messages.each : messages.one;
  if (view.hrefOf !== undefined) {
    const what =
      named.length === 0
        ? all
        : joinList(
            named.map(({ label }) => label),
            language,
          );
    return html`<p class="run">${format(sentence, { what, time: printDuration(result.forMs) })}</p>`;
  }
  const partList = (own: Part | undefined, none: string, label: Template) => {
    const offered = parts.filter((part) => part === own || !named.includes(part));
    const groups = [...groupBy(offered, ({ group }) => group)].map(
      ([group, members]) =>
        html`<optgroup label="${group}">${members.map((part) => option(part.path, part.label, part === own))}</optgroup>`,
    );
    const unlisted =
      own && !parts.some((part) => part === own) ? option(own.path, own.label, true) : undefined;
    return html`<select name="stop" aria-label="${format(label)}" disabled>${option('', none, own === undefined)}${unlisted}${groups}</select>`;
  };
  const [first, ...others] = named;
  const what = html`${partList(first, all, messages.what)}${others.map((part) => partList(part, format(messages.remove), messages.whatElse))}${first && partList(undefined, format(messages.add), messages.whatElse)}`;
  const lists: Readonly<Record<string, Markup>> = { what, time: timeList(result.forMs, language) };
  // The language decides the order of the lists and of the words around them.
  const pieces = format(sentence, { what: '|what|', time: '|time|' }).split('|');
  const line = pieces.map((piece, index) => (index % 2 === 0 ? piece : lists[piece]));
  return html`<p class="down stops">${line}</p><span class="run-acts">${editorRequestButton('clear', view)}</span>`;
}

function timeList(forMs: number, language: Language): Markup {
  const times = [...new Set([...usualMinutes.map((minutes) => minutes * minuteMs), forMs])].sort(
    (a, b) => a - b,
  );
  const options = times.map((ms) =>
    option(`${ms / minuteMs}min`, render(printDuration(ms), language), ms === forMs),
  );
  return html`<select name="duration" aria-label="${formatIn(language)(messages.time)}" disabled>${options}</select>`;
}

function option(value: string, text: string, isChosen: boolean): Markup {
  return html`<option value="${value}"${isChosen ? html` selected` : undefined}>${text}</option>`;
}
