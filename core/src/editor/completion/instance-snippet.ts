/** Offers a snippet for a whole instance, modelled on the others, with labels and with free ports and directories. */

import { following } from '../../base/collections/natural';
import { stringText } from '../../base/text/edit/render';
import { asMap, find } from '../../base/text/tree/walk';
import { findBelow } from '../../input/formats/keys';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, othersInSection } from '../context/context';
import { formatMessage } from '../context/messages';
import { dirsAt, isDirField } from './dirs';
import { countsBy, isUsual, valuesOf } from './field-usage';
import { knownHosts, nextHost } from './hosts';
import { labelValuesFor } from './label-choices';
import { labelKeys, levelsOf } from './labels';
import { choice, literal, type Offer, snippetOffer } from './offer';
import { defaultMainPort, portFields, takenPorts } from './ports';

/** The most existing machines that are each offered a snippet. The completion of `host` lists the rest. */
const hostsMost = 4;

/** Offers an instance on a new machine, and then on existing ones. With `dash`, each snippet starts with `- `. */
export function instanceOffers(context: CursorContext, server: ServerSection, dash: boolean): Offer[] {
  const { language } = context;
  const known = knownHosts(context, server).slice(0, hostsMost);
  const labels = labelsOf(context, server);
  const fresh = snippet(context, server, labels, undefined, dash);
  const lead = dash ? '- ' : '';
  return [
    snippetOffer(
      `${lead}host: … (${server.component})`,
      fresh,
      formatMessage('instance', language, { section: server.name }),
    ),
    ...known.map(({ host }) =>
      snippetOffer(
        `${lead}host: ${host}`,
        snippet(context, server, labels, host, dash),
        formatMessage('instanceOn', language),
      ),
    ),
  ];
}

/** Numbers the tab stops of a snippet. */
class TabStops {
  private last = 0;

  choose(values: readonly string[]): string {
    this.last += 1;
    return choice(this.last, values);
  }
}

function snippet(
  context: CursorContext,
  server: ServerSection,
  labels: Labels | undefined,
  host: string | undefined,
  dash: boolean,
): string {
  const places = new TabStops();
  const first = host === undefined ? places.choose([nextHost(context, server) ?? 'HOST']) : literal(host);
  const ports = freePorts(context, server, host ?? '');
  const lines = [`host: ${first}`, ...fieldLines(context, server, host ?? '', ports)];
  if (labels !== undefined) lines.push(...labelLines(labels, host, places));
  const indent = dash ? '  ' : '';
  return `${dash ? '- ' : ''}${lines.join(`\n${indent}`)}`;
}

/** Returns the ports to write: those that other instances usually write, or all ports if the usual ones are taken. */
function freePorts(context: CursorContext, server: ServerSection, host: string): ReadonlyMap<string, number> {
  const taken = takenPorts(context, host);
  const fields = portFields(server).map(({ name, fallback }) => ({
    name,
    ...usualPort(context, server, name, fallback),
  }));
  let shift = 0;
  while (shift < 1000 && fields.some(({ port }) => taken.has(port + shift))) shift++;
  return new Map(
    fields.filter(({ isWritten }) => isWritten || shift > 0).map(({ name, port }) => [name, port + shift]),
  );
}

function usualPort(context: CursorContext, server: ServerSection, name: string, fallback: number) {
  const isWritten = isUsual(context, server, name);
  const counts = [...countsBy(valuesOf(context, server, name), ({ text }) => Number(text))].filter(
    ([port]) => port > 0,
  );
  const [port = fallback] = counts.sort((one, other) => other[1] - one[1] || one[0] - other[0])[0] ?? [];
  return { port: isWritten ? port : fallback, isWritten };
}

/** Returns lines for the ports and for the fields that at least half of the other instances set, in TiUP's order. */
function fieldLines(
  context: CursorContext,
  server: ServerSection,
  host: string,
  ports: ReadonlyMap<string, number>,
): string[] {
  const main = ports.get(server.mainPort) ?? defaultMainPort(server);
  return server.fields.flatMap(({ name, type, derived }) => {
    const port = ports.get(name);
    if (port !== undefined) return [`${name}: ${port}`];
    if (!isUsual(context, server, name) || notCopied.has(name) || type === 'port' || type === 'ng-port')
      return [];
    if (isDirField(name)) {
      const [dir] = dirsAt(context, server, name, host, main);
      return dir === undefined ? [] : [`${name}: ${literal(stringText(dir))}`];
    }
    const values = valuesOf(context, server, name);
    if (derived === 'member-name') {
      const next = following(values.map(({ text }) => text));
      return next === undefined ? [] : [`${name}: ${literal(stringText(next))}`];
    }
    const [first] = values;
    const isShared = first !== undefined && values.every(({ text }) => text === first.text);
    return isShared ? [`${name}: ${literal(first.source)}`] : [];
  });
}

/** The fields that are specific to one instance and are never copied. */
const notCopied = new Set(['host', 'manage_host', 'patched', 'offline']);

type Style = 'flow' | 'block' | 'dotted';

/** The label keys of a section's stores, the field that holds them (`home`), and their YAML style. */
interface Labels {
  readonly home: string;
  readonly keys: readonly string[];
  readonly style: Style;
  readonly valuesFor: (key: string, host: string | undefined) => readonly string[];
}

function labelsOf(context: CursorContext, server: ServerSection): Labels | undefined {
  if (server.role !== 'tikv' && server.role !== 'tiflash') return undefined;
  const levels = levelsOf(context);
  const keys = labelKeys(context).flatMap(({ key, stores }) =>
    stores > 0 || levels.includes(key) ? [key] : [],
  );
  const home = server.role === 'tikv' ? 'config' : 'learner_config';
  const valuesFor = (key: string, host: string | undefined) =>
    labelValuesFor(context, server, key, key === keys.at(-1), host);
  return keys.length === 0 ? undefined : { home, keys, style: styleOf(context, server, home), valuesFor };
}

/** Returns the snippet's label lines in the section's style. A machine that already has labels keeps its values. */
function labelLines(
  { home, keys, style, valuesFor }: Labels,
  host: string | undefined,
  places: TabStops,
): string[] {
  const labels = keys.map((key) => ({
    key: stringText(key),
    value: places.choose(valuesFor(key, host).map(stringText)),
  }));
  switch (style) {
    case 'flow':
      return [
        `${home}:`,
        `  server.labels: { ${labels.map(({ key, value }) => `${key}: ${value}`).join(', ')} }`,
      ];
    case 'dotted':
      return [`${home}:`, ...labels.map(({ key, value }) => `  server.labels.${key}: ${value}`)];
    case 'block':
      return [`${home}:`, '  server.labels:', ...labels.map(({ key, value }) => `    ${key}: ${value}`)];
  }
}

function styleOf(context: CursorContext, server: ServerSection, home: string): Style {
  const last = othersInSection(context, server).findLast(({ node }) => find(node, home) !== undefined);
  const found = findBelow(asMap(find(last?.node, home)?.value), 'server.labels')[0];
  if (found === undefined) return 'flow';
  if (found.pair.key.text.includes('.')) return 'dotted';
  const { block, from } = found.pair;
  return /[{,]\s*$/.test(block.text.slice(0, from)) ? 'flow' : 'block';
}
