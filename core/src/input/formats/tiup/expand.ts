/** Expands relative directories as TiUP does after its validation and before it deploys. */
import { absDir, resolveDir } from './dirs';
import { type EffectiveInstance, type EffectiveTopology, type TiupFieldValues, textOf } from './effective';

/**
 * Makes every directory absolute. A deploy directory is relative to the user's home. Data and log directories are
 * relative to the deploy directory.
 */
export function expandRelativeDirs(topology: EffectiveTopology): EffectiveTopology {
  const user = textOf(topology.global, 'user');
  return {
    ...topology,
    monitored: expand(topology.monitored, user),
    instances: topology.instances.map((instance) => ({ ...instance, values: expand(instance.values, user) })),
  };
}

function expand(values: TiupFieldValues, user: string): TiupFieldValues {
  const deployDir = absDir(user, textOf(values, 'deploy_dir'));
  const [dataDirList, logDirValue] = [textOf(values, 'data_dir'), textOf(values, 'log_dir')];
  return {
    ...values,
    deploy_dir: deployDir,
    ...(dataDirList === ''
      ? {}
      : {
          data_dir: dataDirList
            .split(',')
            .map((dir) => resolveDir(deployDir, dir))
            .join(','),
        }),
    ...(logDirValue === '' ? {} : { log_dir: resolveDir(deployDir, logDirValue) }),
  };
}

/** Returns the absolute data directories of an instance. */
export function dataDirs({ values }: EffectiveInstance): string[] {
  const dirs = textOf(values, 'data_dir');
  return dirs === '' ? [] : dirs.split(',').map((dir) => resolveDir(textOf(values, 'deploy_dir'), dir));
}

/** Returns the log directory of an instance. The default is `log` in its deploy directory. */
export function logDir({ values }: EffectiveInstance): string {
  return resolveDir(textOf(values, 'deploy_dir'), textOf(values, 'log_dir') || 'log');
}
