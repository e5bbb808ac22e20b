/** Expands relative directories as TiUP does after its validation and before it deploys. */
import { absDir, below } from './dirs';
import { type EffectiveInstance, type EffectiveTopology, textOf, type Values } from './effective';

/**
 * Makes every directory absolute. A deploy directory is relative to the user's home, and the others to the deploy
 * directory.
 */
export function expandRelativeDirs(topology: EffectiveTopology): EffectiveTopology {
  const user = textOf(topology.global, 'user');
  return {
    ...topology,
    monitored: expand(topology.monitored, user),
    instances: topology.instances.map((instance) => ({ ...instance, values: expand(instance.values, user) })),
  };
}

function expand(values: Values, user: string): Values {
  const deploy = absDir(user, textOf(values, 'deploy_dir'));
  const [data, log] = [textOf(values, 'data_dir'), textOf(values, 'log_dir')];
  return {
    ...values,
    deploy_dir: deploy,
    ...(data === ''
      ? {}
      : {
          data_dir: data
            .split(',')
            .map((dir) => below(deploy, dir))
            .join(','),
        }),
    ...(log === '' ? {} : { log_dir: below(deploy, log) }),
  };
}

/** Returns the absolute data directories of an instance. */
export function dataDirs({ values }: EffectiveInstance): string[] {
  const dirs = textOf(values, 'data_dir');
  return dirs === '' ? [] : dirs.split(',').map((dir) => below(textOf(values, 'deploy_dir'), dir));
}

/** Returns the log directory of an instance. The default is `log` in its deploy directory. */
export function logDir({ values }: EffectiveInstance): string {
  return below(textOf(values, 'deploy_dir'), textOf(values, 'log_dir') || 'log');
}
