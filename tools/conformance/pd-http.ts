/** Replies of a real PD: the reader of dumps must find what `JSON.parse` finds, and quote PD's errors. */
import { render } from '#core/base/messages/message';
import { readDump } from '#core/input/formats/pd/dump';
import { kindByName } from '#core/input/formats/pd/kind';
import type { CaseFile, Suite } from './suite';

export const pdHttp: Suite = {
  kind: 'cases',
  endings: ['.json'],
  *run(file) {
    if (kindByName(file.path) === undefined) {
      yield { id: file.path, skipped: 'a request that collect does not make' };
      return;
    }
    const [got = '', expected = ''] = compared(file).map((value) => JSON.stringify(value));
    yield got === expected ? { id: file.path, ok: true } : { id: file.path, ok: false, expected, got };
  },
};

type Fields = Readonly<Record<string, unknown>>;

/** What was read, and what the reply has. */
function compared({ path, text }: CaseFile): readonly [unknown, unknown] {
  const { contents, findings } = readDump(path, text);
  const errors = findings.map(({ message }) => render(message, 'en')).join();
  if (text.includes('ErrPlacementDisabled')) return [contents?.kind, 'rules-off'];
  if (!/^(?:\{|\[\s)/.test(text)) return [errors.includes(text.trim().slice(0, 40)), true];
  const reply = JSON.parse(text);
  if (reply.stores?.every(({ status }: { status: Fields }) => status.capacity === '0B'))
    return [errors.includes('No store has reported'), true];
  switch (contents?.kind) {
    case 'stores':
      return [
        contents.stores.map(({ id, address, state }) => [id, address, state]),
        reply.stores.map(({ store }: { store: Fields }) => [store.id, store.address, store.state_name]),
      ];
    case 'members':
    case 'health':
      return [
        contents.members.map(({ name, isHealthy }) => [name, isHealthy]),
        (reply.members ?? reply).map(({ name, health }: Fields) => [name, health]),
      ];
    case 'regions':
      return [[...contents.regions.ids], reply.regions.map(({ id }: Fields) => id)];
    case 'paused':
      return [contents.names, reply];
    case 'evict-leader':
      return [contents.storeIds.map(String), Object.keys(reply['store-id-ranges'])];
    default:
      return [
        [contents?.kind, errors],
        [kindByName(path), ''],
      ];
  }
}
