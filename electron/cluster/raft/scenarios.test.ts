import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ScenarioError } from './testing/scenario/arguments.ts';
import { runScenario } from './testing/scenario/interpreter.ts';

const DIRECTORY = new URL('scenarios/', import.meta.url);

describe('scenario', () => {
  it.each(readdirSync(DIRECTORY))('%s produces its expected output', (file) => {
    const text = readFileSync(new URL(file, DIRECTORY), 'utf8');
    expect(runScenario(text)).toBe(text);
    expect(text).not.toContain('VIOLATED');
  });
});

describe('scenario language', () => {
  it('reports errors with their line number', () => {
    const failing = (text: string) => () => runScenario(text);
    expect(failing('# a test\nnodes 3\nfly n1')).toThrow('line 3, “fly n1”: unknown command “fly”');
    expect(failing('nodes 3\nconstructor')).toThrow(ScenarioError);
    expect(failing('tick n1')).toThrow('begins with “nodes”');
    expect(failing('nodes 3\ntick n4')).toThrow('unknown node n4');
    expect(failing('nodes 3\ntick x')).toThrow(ScenarioError);
    expect(failing('nodes 3\nhold apend')).toThrow('“apend” is not a valid argument');
    expect(failing('nodes 3\nsettle now')).toThrow('“now” is not a valid argument');
    expect(failing('nodes 3\ndisk n1 log=1,x')).toThrow('“x” is not a valid log entry');
    expect(failing('nodes 3\nsettle\ndisk n1 log=1')).toThrow('the nodes have started');
  });

  it('reports a safety violation and stops', () => {
    // Impossible state: different entries committed at the same index.
    const text = 'nodes 3\ndisk n1 log=1 commit=1\ndisk n2 term=2 log=2 commit=1\ntick n1 n2\nstate';
    expect(runScenario(text)).toMatch(/VIOLATED: .*\nstate$/);
  });
});
