import { join } from 'node:path';
import { checkCommand } from '../commands';
import { runFixtures } from '../fixtures';

describe('a workspace', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), { check: checkCommand });
});
