/** Predicted against measured, on logarithmic axes, as SVG. */
import { transactionOf } from './benchmarks';
import { errorsOf } from './errors';
import { type HeldOut, ratioOf } from './held-out';

const side = 320;
const colours = { seen: '#0072b2', unseen: '#d55e00', band: '#e3e8ef' };

const panels = [
  { measure: 'throughput', title: 'Queries a second', from: 3000, to: 700_000, ticks: [1e4, 3e4, 1e5, 3e5] },
  { measure: 'p95', title: 'p95 of a transaction, ms', from: 0.8, to: 900, ticks: [1, 10, 100] },
] as const;

export function plot(heldOut: readonly HeldOut[]): string {
  const key = (x: number, colour: string, text: string) =>
    `<circle cx="${x}" cy="446" r="6" fill="${colour}"/><text x="${x + 12}" y="450">${text}</text>`;
  return [
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 860 470" font-family="sans-serif" font-size="12" fill="#172038">',
    '<title>Published measurements against the predictions of a fit without their report</title>',
    '<rect width="860" height="470" fill="#fff"/>',
    ...panels.flatMap((one, i) => [
      `<g transform="translate(${90 + 420 * i} 60)" text-anchor="middle">`,
      ...panel(one, heldOut),
      '</g>',
    ]),
    key(96, colours.seen, 'environment known from other reports'),
    key(390, colours.unseen, 'new environment'),
    key(550, colours.band, 'within 20 %'),
    '</svg>\n',
  ].join('\n');
}

function panel(
  { measure, title, from, to, ticks }: (typeof panels)[number],
  all: readonly HeldOut[],
): string[] {
  const points = all.filter((one) => one.measure === measure);
  const x = (value: number) => ((side * Math.log(value / from)) / Math.log(to / from)).toFixed(1);
  const y = (value: number) => x((from * to) / value);
  const { median, p90 } = errorsOf(points.map(ratioOf));
  return [
    `<text x="${side / 2}" y="-32" font-size="15" font-weight="bold">${title}</text>`,
    `<text x="${side / 2}" y="-12">error: median ${median.toFixed(0)} %, 90th percentile ${p90.toFixed(0)} %</text>`,
    `<path d="M0 ${side}V${y(from * 1.2)}L${x(to / 1.2)} 0H${side}V${y(to * 0.8)}L${x(from / 0.8)} ${side}Z" fill="${colours.band}"/>`,
    `<path d="M0 ${side}V0H${side}V${side}H0L${side} 0" fill="none" stroke="#8a93a3"/>`,
    ...ticks.flatMap((tick) => [
      `<path d="M${x(tick)} ${side}v4M0 ${y(tick)}h-4" stroke="#8a93a3"/>`,
      `<text x="${x(tick)}" y="${side + 18}">${tick.toLocaleString('en')}</text>`,
      `<text x="-8" y="${y(tick)}" dy="4" text-anchor="end">${tick.toLocaleString('en')}</text>`,
    ]),
    `<text x="${side / 2}" y="${side + 40}">measured</text>`,
    `<text transform="rotate(-90)" x="${-side / 2}" y="-68">predicted without its report</text>`,
    ...points.map(({ run, measured, predicted, isSeen }) => {
      const scale = measure === 'throughput' ? transactionOf(run.benchmark).queries : 1;
      return `<circle cx="${x(measured * scale)}" cy="${y(predicted.mid * scale)}" r="2.3" fill="${isSeen ? colours.seen : colours.unseen}" opacity=".6"/>`;
    }),
  ];
}
