/** The share of requests that wait after a failure, predicted and measured, as SVG. One panel for each kind. */
import type { Kind, Run } from './comparison';

const [width, height, columns] = [230, 130, 3];
const colours = { predicted: '#d55e00', measured: '#0072b2', band: '#fbe6d5', axis: '#8a93a3' };

type Point = readonly [seconds: number, share: number];

export function plot(kinds: readonly Kind[]): string {
  const bottom = 20 + 215 * Math.ceil(kinds.length / columns);
  const key = (x: number, colour: string, thickness: number, text: string) =>
    `<path d="M${x} ${bottom + 12}h24" stroke="${colour}" stroke-width="${thickness}"/><text x="${x + 30}" y="${bottom + 16}">${text}</text>`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 900 ${bottom + 36}" font-family="sans-serif" font-size="12" fill="#172038">`,
    '<title>The share of requests that wait after a failure, predicted and measured</title>',
    `<rect width="900" height="${bottom + 36}" fill="#fff"/>`,
    `<text x="450" y="22" text-anchor="middle" font-size="15" font-weight="bold">Requests that wait, by seconds after the failure</text>`,
    ...kinds.flatMap((kind, at) => [
      `<g transform="translate(${60 + 295 * (at % columns)} ${75 + 215 * Math.floor(at / columns)})" text-anchor="middle">`,
      ...panel(kind),
      '</g>',
    ]),
    key(60, colours.measured, 1.2, 'measured, one line for each run'),
    key(340, colours.predicted, 2.5, 'predicted'),
    key(480, colours.band, 12, 'predicted range of the time until all are served'),
    '</svg>\n',
  ].join('\n');
}

/** Of the Regions that were asked, those without a success yet. */
function measuredCurve({ regions }: Run): Point[] {
  const times = regions.flatMap(([, , , firstSuccessS]) => firstSuccessS ?? []).sort((a, b) => a - b);
  return [[0, 1], ...times.map((seconds, at): Point => [seconds, 1 - (at + 1) / times.length])];
}

/** Each Region was first asked within this time. Before it, a Region without a success may not have been asked yet. */
const askedWithinS = 3;

function panel({ title, runs, predicted: { recoveredMs, errors } }: Kind): string[] {
  const counted = runs.filter(({ disturbed }) => !disturbed);
  const [lowS = 0, midS = 0, highS = 0] = (['low', 'mid', 'high'] as const).map(
    (end) => (recoveredMs?.[end] ?? 0) / 1000,
  );
  const spanS = 60 * Math.ceil(Math.max(1, midS, ...counted.map(({ allServedS }) => allServedS)) / 60);
  const measured = counted.map(measuredCurve);
  const predicted = errors.map(({ tMs, share }): Point => [tMs / 1000, share]);
  const peak = Math.max(...[predicted, ...measured].map((curve) => shareAt(curve, askedWithinS)));
  const top = peak > 0.4 ? 1 : 0.4;
  const x = (seconds: number) => Number(((width * Math.min(seconds, spanS)) / spanS).toFixed(1));
  const y = (share: number) => (height * (1 - Math.min(1, share / top))).toFixed(1);
  const line = (curve: readonly Point[], fromS: number, style: string) => {
    const steps = curve.filter(([seconds]) => seconds > fromS && seconds <= spanS);
    const path = steps.map(([seconds, share]) => `H${x(seconds)}V${y(share)}`).join('');
    return `<path d="M${x(fromS)} ${y(shareAt(curve, fromS))}${path}H${width}" fill="none" ${style}/>`;
  };
  const beyond =
    highS > spanS ? `to ${highS < 120 ? `${Math.round(highS)} s` : `${Math.round(highS / 60)} min`} →` : '';
  return [
    `<text x="${width / 2}" y="-12" font-weight="bold">${title}</text>`,
    `<rect x="${x(lowS)}" width="${(x(highS) - x(lowS)).toFixed(1)}" height="${height}" fill="${colours.band}"/>`,
    ...(beyond === '' ? [] : [`<text x="${width - 4}" y="14" text-anchor="end">${beyond}</text>`]),
    `<path d="M0 0V${height}H${width}" fill="none" stroke="${colours.axis}"/>`,
    ...[0, 1, 2, 3, 4]
      .map((at) => (at * spanS) / 4)
      .map(
        (tick) =>
          `<path d="M${x(tick)} ${height}v4" stroke="${colours.axis}"/><text x="${x(tick)}" y="${height + 18}">${tick} s</text>`,
      ),
    ...[0, top / 2, top].map(
      (tick) =>
        `<path d="M0 ${y(tick)}h-4" stroke="${colours.axis}"/><text x="-8" y="${y(tick)}" dy="4" text-anchor="end">${100 * tick} %</text>`,
    ),
    line(predicted, 0, `stroke="${colours.predicted}" stroke-width="2.5"`),
    ...measured.map((curve) =>
      line(curve, askedWithinS, `stroke="${colours.measured}" stroke-width="1.2" opacity=".8"`),
    ),
  ];
}

function shareAt(curve: readonly Point[], seconds: number): number {
  return curve.findLast(([fromS]) => fromS <= seconds)?.[1] ?? 0;
}
