import { wordOr } from './shell-word';
import type { Subject } from './subject';

/** How `pd-ctl` is run against a member of the cluster that is up: through TiUP, or in the Pod of PD. */
export function pdCtlOf(subject: Subject): (command: string) => string {
  const { platform, namespace, version, pdAddress } = subject;
  const pd = wordOr('PD', pdAddress);
  // The image of PD holds pd-ctl beside the server (Dockerfile of tikv/pd).
  return platform === 'kubernetes'
    ? (command) => `kubectl exec -n ${wordOr('NAMESPACE', namespace)} ${pd} -- /pd-ctl ${command}`
    : (command) => `tiup ctl:${wordOr('VERSION', version)} pd -u http://${pd} ${command}`;
}
