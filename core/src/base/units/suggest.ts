/** Suggests corrections for a quantity that could not be parsed. */
import { nearestWords } from '../collections/nearest-words';
import { type DimensionName, dimensions } from './dimension';
import { numberPattern } from './exact';

/** Common wrong or ambiguous units, each with the units that it may mean. */
const meanings: Readonly<Record<string, readonly string[]>> = {
  k: ['kB', 'KiB'],
  m: ['MB', 'MiB', 'min'],
  g: ['GB', 'GiB'],
  t: ['TB', 'TiB'],
  p: ['PB', 'PiB'],
  ki: ['KiB'],
  mi: ['MiB'],
  gi: ['GiB'],
  ti: ['TiB'],
  kb: ['kB', 'KiB', 'kbit'],
  mb: ['MB', 'MiB', 'Mbit'],
  gb: ['GB', 'GiB', 'Gbit'],
  tb: ['TB', 'TiB', 'Tbit'],
  kbit: ['kB'],
  mbit: ['MB'],
  gbit: ['GB'],
  tbit: ['TB'],
  gig: ['GB', 'GiB'],
  kbps: ['kB/s', 'kbit/s'],
  mbps: ['MB/s', 'Mbit/s'],
  gbps: ['Gbit/s', 'GB/s'],
  mibps: ['MiB/s'],
  hr: ['h'],
  hrs: ['h'],
  mins: ['min'],
  secs: ['s'],
  mon: ['month'],
  mo: ['month'],
  w: ['weeks'],
  yr: ['year'],
  percent: ['%'],
  pct: ['%'],
  c: ['cores'],
  vcpus: ['cores'],
  cpu: ['cores'],
  cpus: ['cores'],
  $: ['USD'],
  dollar: ['USD'],
  dollars: ['USD'],
};

const leadingNumber = new RegExp(`^(${numberPattern.source})\\s*(.*)$`, 's');

/** Returns up to three quantities that `text` may mean, likeliest first. Only those that `isValid` accepts are returned. */
export function suggest(
  text: string,
  dimension: DimensionName,
  isValid: (text: string) => boolean,
): string[] {
  // Normalize the full-width characters of a Chinese input method, and remove thousands separators.
  const normalized = text.normalize('NFKC').replace(/(\d),(?=\d{3}(?:\D|$))/g, '$1');
  const match = leadingNumber.exec(normalized);
  if (match === null) return [];
  const [, number = '', unit = ''] = match;
  const candidateUnits = [
    // The normalization alone may have corrected the text.
    ...(normalized === text ? [] : [unit]),
    // Every combination of the meanings of the unit's parts: `g/hr` gives `GB/h` and `GiB/h`.
    ...unit.split('/').reduce<string[]>(
      (prefixes, part, index) => {
        const partMeanings = meanings[part.trim().toLowerCase()] ?? [part.trim()];
        const separator = index === 0 ? '' : '/';
        return prefixes.flatMap((prefix) => partMeanings.map((meaning) => `${prefix}${separator}${meaning}`));
      },
      [''],
    ),
    unit.toLowerCase(),
    // The unit may lack only its period, as in `20 %` for `20 %/year`.
    ...dimensions[dimension].units.filter((known) => known.startsWith(`${unit}/`)),
    ...similarUnits(unit, dimensions[dimension].units),
  ];
  const quantities = candidateUnits.map(
    (candidate) => `${number}${/^[A-Za-zµ%]/.test(candidate) ? ' ' : ''}${candidate}`,
  );
  return [...new Set(quantities)].filter(isValid).slice(0, 3);
}

/** Returns the known units that are spelled like `unit`, or the usual units if `unit` is empty. */
function similarUnits(unit: string, knownUnits: readonly string[]): string[] {
  if (unit !== '') return nearestWords(unit, knownUnits);
  return ['GB', 'GiB'].every((size) => knownUnits.includes(size)) ? ['GB', 'GiB'] : knownUnits.slice(0, 2);
}
