/** The form of a link between sites: its round trip and its bandwidth. */

import { type Message, message, tr } from '../../base/messages/message';
import { asScalar, find } from '../../base/text/tree/walk';
import { printWait } from '../../base/units/print';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { linkNamed } from '../../model/network/link-names';
import { type Link, linkName } from '../../model/network/links';
import type { Network } from '../../model/network/network';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { writtenAt } from '../plan/field';
import { type EditField, type EditForm, type FormStep, plain, stepFor, type Typed } from './edit-form';
import { notGiven } from './hardware-fields';

const messages = {
  title: tr('Link {between}'),
  set: tr('Set'),
  trip: tr('Round trip'),
  assumed: tr('{time} assumed'),
  bandwidth: tr('Bandwidth'),
  figure: tr('Type one figure, such as {example}.'),
  scope: tr('Applies to'),
  shared: tr('{between}, as one shared line'),
  zone: tr('each link between zones'),
  region: tr('each link between regions'),
  hint: tr('Measure the round trip with ping. The bandwidth is that of each direction.'),
};

const oneFigure = (example: string) => (text: string) =>
  text.includes('=') ? message(messages.figure, { example }) : undefined;

/** A bare number is in ms. */
const withUnit = (text: string) => text.replace(/^[\d.]+$/, '$& ms');

const titleOf = ({ between }: Link) => between.join(' – ');

/** Returns the field for the round trip of all links on a level, with its steps. */
export function roundTrip({ plan }: Proposal, level: 'zone' | 'region') {
  const field: EditField = {
    id: 'trip',
    label: message(messages.trip),
    value: writtenAt(plan, `network.${level}`),
    placeholder: message(messages.assumed, { time: printWait(usualRoundTripMs[level].mid) }),
  };
  const stepsOf = (typed: Typed) =>
    stepFor(typed, field.id, (text) => `set network.${level}=${withUnit(text)}`);
  return { field, stepsOf };
}

/** Returns the form of a link such as `east:west`. */
export function linkForm(proposal: Proposal, name: string): EditForm | undefined {
  const { network } = descriptionOf(proposal);
  const named = linkNamed(network, name);
  if (!named.ok) return undefined;
  const link = named.result;
  const written = (key: string) => (link.entry && asScalar(find(link.entry.at, key)?.value)?.text) ?? '';
  const time = printWait(link.roundTripMs.mid);
  const trip: EditField = {
    id: 'trip',
    label: message(messages.trip),
    value: written('roundTrip'),
    placeholder: link.isAssumed ? message(messages.assumed, { time }) : time,
    width: 13,
    problemOf: oneFigure('30 ms'),
  };
  const bandwidth: EditField = {
    id: 'bandwidth',
    label: message(messages.bandwidth),
    value: written('bandwidth'),
    placeholder: notGiven,
    width: 13,
    problemOf: oneFigure('1 Gbit/s'),
  };
  const scopes = scopesOf(network, link);
  const scope: EditField = { id: 'scope', label: message(messages.scope), value: 'own', options: scopes };
  const stepsOf = (typed: Typed): FormStep[] => {
    const { value, links } = scopes.find((one) => one.value === typed.scope) ?? {
      value: 'own',
      links: [link],
    };
    // A wider scope also takes the figures that the user has left as they were.
    const figureOf = (field: EditField) => typed[field.id] ?? (typed.scope ? field.value : '');
    const [newTrip, newBandwidth] = [withUnit(figureOf(trip)), figureOf(bandwidth)];
    // The level's round trip counts only for the links that have none of their own.
    const tripEdits = [
      ...(value === 'level' ? [`set network.${link.level}=${newTrip}`] : []),
      ...links
        .filter(({ entry }) => value !== 'level' || entry?.roundTrip)
        .map((one) => `link ${linkName(one)} roundTrip=${newTrip}`),
    ];
    return [
      ...(newTrip ? tripEdits : []).map((edit) => ({ field: trip.id, edit })),
      ...(newBandwidth ? links : []).map((one) => ({
        field: bandwidth.id,
        edit: `link ${linkName(one)} bandwidth=${newBandwidth}`,
      })),
    ];
  };
  return {
    title: message(messages.title, { between: titleOf(link) }),
    fields: [trip, bandwidth, ...(scopes.length > 1 ? [scope] : [])],
    submits: [{ id: 'set', label: message(messages.set), stepsOf }],
    hint: message(messages.hint),
  };
}

/** Returns what the figures may describe: this link, one line between the regions of its ends, or each link of its level. */
function scopesOf(network: Network, link: Link): { value: string; label: Message; links: readonly Link[] }[] {
  const ofRegions = linkNamed(network, link.ends.map(([site]) => site?.city).join(':'));
  const alike = network.links.all().filter(({ level }) => level === link.level);
  const isWider = ofRegions.ok && ofRegions.result.ends.flat().length > link.ends.flat().length;
  return [
    { value: 'own', label: plain(titleOf(link)), links: [link] },
    ...(isWider
      ? [
          {
            value: 'regions',
            label: message(messages.shared, { between: titleOf(ofRegions.result) }),
            links: [ofRegions.result],
          },
        ]
      : []),
    ...(alike.length > 1 && link.level !== 'host'
      ? [{ value: 'level', label: message(messages[link.level]), links: alike }]
      : []),
  ];
}
