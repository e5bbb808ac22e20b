/** How pd-ctl and curl reach PD: through TiUP, or in the Pod of PD, whose image holds pd-ctl beside the server. */

import { atLeast } from '../../base/facts/versions';
import type { Access } from './action';
import { atPod, podAddress, podName } from './pods';
import { hostPort, shellWord, withInput, wordOr } from './shell';

/** The files of a client certificate. Sources: TiUP's `pkg/cluster/spec`, and TiDB Operator's mounts for PD. */
export function tlsFlags({ platform, cluster, hasTls }: Access): string {
  if (hasTls !== true) return '';
  if (platform === 'kubernetes')
    return ' --cacert /var/lib/pd-tls/ca.crt --cert /var/lib/pd-tls/tls.crt --key /var/lib/pd-tls/tls.key';
  const folder = `"\${TIUP_HOME:-$HOME/.tiup}"/storage/cluster/clusters/${wordOr('CLUSTER', cluster)}/tls`;
  return ` --cacert ${folder}/ca.crt --cert ${folder}/client.crt --key ${folder}/client.pem`;
}

export function pdUrl({ platform, pdAddress = '', hasTls }: Access): string {
  return `${hasTls ? 'https' : 'http'}://${platform === 'kubernetes' ? '127.0.0.1:2379' : wordOr('PD', hostPort(pdAddress))}`;
}

export function inPod(access: Access, flags = ''): string {
  const { namespace, pdAddress = '' } = atPod(access, access.pdAddress);
  return `kubectl exec${flags} -n ${wordOr('NAMESPACE', namespace)} ${wordOr('PD', podName(pdAddress))} --`;
}

/** The bare command. pd-ctl reads a piped input as more arguments, so a script needs `pdCommand`. */
export function pdCtlOf(access: Access): (command: string) => string {
  const address = ` -u ${pdUrl(access)}${tlsFlags(access)}`;
  const program =
    access.platform === 'kubernetes'
      ? `${inPod(access)} /pd-ctl${access.hasTls ? address : ''}`
      : `tiup ctl:${wordOr('VERSION', access.version)} pd${address}`;
  return (command) => `${program} ${command}`;
}

/** Returns a call of the shell function `pd`, which `setup.ts` defines. It fails when PD refuses or is not there. */
export function pdCommand(command: string): string {
  return `pd ${command}`;
}

/** A change that reads a JSON list from a file. The file is written where pd-ctl runs. */
export function pdChangeFrom(access: Access, command: string, items: readonly object[]): string[] {
  const isPod = access.platform === 'kubernetes';
  const file = `${isPod ? '/tmp/' : ''}regionwise-rules.tmp`;
  const lines = items.map((item, at) => `  ${JSON.stringify(item)}${at < items.length - 1 ? ',' : ''}`);
  return [
    withInput(isPod ? `${inPod(access, ' -i')} sh -c 'cat > ${file}'` : `cat > ${file}`, [
      '[',
      ...lines,
      ']',
    ]),
    pdCommand(`${command} --in=${file}`),
  ];
}

/** A store by its address, and by PD's id where a dump gives it. */
export interface StoreName {
  readonly address: string;
  readonly id?: number | undefined;
}

/** PD's ids of these stores as one word, joined by commas. The shell function `store_id` asks PD where one is not known. */
export function storeIds({ platform }: Access, stores: readonly StoreName[]): string {
  const addressOf = platform === 'kubernetes' ? podAddress : hostPort;
  return stores.every(({ id }) => id !== undefined)
    ? stores.map(({ id }) => id).join(',')
    : `"$(store_id ${stores.map(({ address }) => shellWord(addressOf(address))).join(' ')})"`;
}

/** Keeps a store that is still Offline. pd-ctl has `cancel-delete` since v6.1.0. */
export function cancelRemoval(access: Access, store: StoreName): string[] {
  const isRecent = access.version === '' || atLeast(access.version, 'v6.1.0');
  const curl = `${access.platform === 'kubernetes' ? `${inPod(access)} ` : ''}curl -fgsS -X POST${tlsFlags(access)}`;
  const id = storeIds(access, [store]);
  return [
    isRecent
      ? pdCommand(`store cancel-delete ${id}`)
      : `${curl} ${pdUrl(access)}"/pd/api/v1/store/${id.replaceAll('"', '')}/state?state=Up"`,
  ];
}
