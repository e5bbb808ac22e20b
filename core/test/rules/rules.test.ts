import { join } from 'node:path';
import { checkCommand, fixCommand } from '../commands';
import { runFixtures } from '../fixtures';
import { clusterCommand } from './cluster-command';

describe('rules', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), {
    check: checkCommand,
    fix: fixCommand,
    cluster: clusterCommand,
  });
});
