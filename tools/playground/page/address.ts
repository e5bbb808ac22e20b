import { pack, unpack } from './packed-text';
import type { Sample, TextFile } from './sample';

/** What is open: the name of the cluster, and its files. */
export type Opened = Pick<Sample, 'name' | 'files'>;

/** The texts wait in the editors for so long before the address takes them. */
const settleMs = 600;

let timer: number | undefined;

/**
 * Keeps what is open in the part of the address after `#`, which browsers never send: it survives a reload, and whoever gets the
 * address sees the same.
 */
export function keepSoon(opened: () => Opened): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => void keep(opened()), settleMs);
}

export async function keep({ name, files }: Opened): Promise<void> {
  clearTimeout(timer);
  history.replaceState(null, '', `#files=${await pack(JSON.stringify({ name, files }))}`);
}

/** What the address says; the first sample where it says nothing, or is damaged. */
export async function readAddress(samples: readonly Sample[]): Promise<Opened | undefined> {
  const [, kind, value = ''] = /^#(sample|files)=(.+)$/.exec(location.hash) ?? [];
  const shared = kind === 'files' ? await readFiles(value) : undefined;
  return shared ?? samples.find(({ name }) => name === value) ?? samples[0];
}

async function readFiles(packed: string): Promise<Opened | undefined> {
  try {
    const { name, files }: Partial<Opened> = JSON.parse(await unpack(packed));
    const isWhole = Array.isArray(files) && files.length > 0 && files.every(isFile);
    return isWhole && /^[\w-]+$/.test(String(name)) ? { name: String(name), files } : undefined;
  } catch {
    return undefined;
  }
}

function isFile(value: unknown): value is TextFile {
  const { name, text } = (value ?? {}) as Partial<Record<string, unknown>>;
  return (
    typeof name === 'string' && /^[\w./-]+\.(?:yaml|json|sql|sh)$/.test(name) && typeof text === 'string'
  );
}
