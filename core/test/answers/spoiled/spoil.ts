/** Makes the mistakes of a user in each key and each value of a file, one at a time. */
import { stringify } from 'yaml';

export interface Spoiled {
  readonly title: string;
  readonly text: string;
  /** An answer names the mistake if it has one of these texts. */
  readonly names: readonly string[];
  /** The path of keys and list indexes, with dots. */
  readonly path: string;
  readonly kind: 'slip' | 'unit' | 'nothing' | 'key' | 'repeat';
}

type Steps = readonly string[];

/** Swaps the second and the third letter of the last word. An address gets another last digit. */
function slipIn(text: string): string {
  return /^[\d.]+$/.test(text)
    ? `${text}9`
    : text.replace(/([a-z])([a-z])([a-z])([a-z_\d]*)$/i, '$1$3$2$4').replace(/:20160$/, ':20106');
}

function edited(tree: object, steps: Steps, edit: (parent: Record<string, unknown>, key: string) => void) {
  const copy = structuredClone(tree) as Record<string, unknown>;
  const parent = steps.slice(0, -1).reduce((node, step) => node[step] as typeof copy, copy);
  edit(parent, steps.at(-1) ?? '');
  return stringify(copy, { aliasDuplicateObjects: false });
}

/** Returns the file once for each mistake. */
export function spoiledCopies(tree: object, node: unknown = tree, steps: Steps = []): Spoiled[] {
  if (typeof node !== 'object' || node === null) return [];
  return Object.entries(node).flatMap(([key, value]: [string, unknown]) => {
    const own = [...steps, key];
    const path = own.join('.');
    const spoiled = (kind: Spoiled['kind'], names: string[], edit: Parameters<typeof edited>[2]) => ({
      title: `${path}: ${kind} ${names[0]}`,
      text: edited(tree, own, edit),
      names,
      path,
      kind,
    });
    const withValue = (kind: Spoiled['kind'], text: string, ...names: string[]) =>
      text === value
        ? []
        : spoiled(kind, [text.replace(/^\w+=/, ''), ...names], (parent) => {
            parent[key] = text;
          });
    const isFigure = typeof value === 'number' || (typeof value === 'string' && /^\d[^.]*$/.test(value));
    const isEntry = Array.isArray(node) && typeof value === 'object';
    return [
      isFigure ? withValue('unit', `${Number.parseInt(`${value}`, 10)} kg`, 'kg') : [],
      typeof value === 'string' && !isFigure
        ? [withValue('slip', slipIn(value)), withValue('nothing', value.replace(/[^=/]+$/, 'nowhere'))].flat()
        : [],
      Array.isArray(node) || slipIn(key) === key
        ? []
        : spoiled('key', [slipIn(key)], (parent) => {
            parent[slipIn(key)] = parent[key];
            delete parent[key];
          }),
      // The new entry stands first, and has other figures. So the entry that counted until now comes second.
      // It keeps the bandwidth, because a link that is too narrow starts a long search for remedies.
      isEntry
        ? spoiled('repeat', [steps.at(-1) ?? ''], (list) => {
            const other = JSON.parse(JSON.stringify(value).replace(/"\d+ (ms|GB|TB)/g, '"3 $1'));
            (list as unknown as unknown[]).splice(Number(key), 0, other);
          })
        : [],
      spoiledCopies(tree, value, own),
    ].flat();
  });
}
