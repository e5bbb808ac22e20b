import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Editor } from './editor';

/** Gives the plan file of the sample `three-zones` ten times its queries. */
export function overloaded(plan: string): string {
  return plan.replace('qps: 8000', 'qps: 80000');
}

/** Changes a file of the workspace on the disk, as another program would, and restores it after `check`. */
export async function withFile(
  { workspace }: Editor,
  name: string,
  change: (text: string) => string,
  check: () => Promise<void>,
): Promise<void> {
  const path = join(workspace, name);
  const text = readFileSync(path, 'utf8');
  writeFileSync(path, change(text));
  await check().finally(() => writeFileSync(path, text));
}
