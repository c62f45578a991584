/** The layer rule that dependency-cruiser cannot express, because it is not about imports. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('has no function with statements in a schema file, where every feature could call it', () => {
  const statements = /^(export )?(function|class)\b|=> \{$/m;
  const schemas = globSync('shared/domain/**/*schema.ts');
  expect(schemas).not.toEqual([]);
  expect(schemas.filter((path) => statements.test(readFileSync(path, 'utf8')))).toEqual([]);
});
