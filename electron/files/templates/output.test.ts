/** The lines of OpenSCAD 2026.12 follow its source. The real tests cover 2021.01. */
import { describe, expect, it } from 'vitest';
import { dependenciesIn, letteringIn, messagesIn } from './output.ts';

describe("OpenSCAD's output", () => {
  it.each([
    ['2021.01', 'Li "T" \\n'],
    ['2026.12.20', 'Li \\"T\\" \\\\n'],
  ])('has the same text in %s', (version, written) => {
    const csg = `text(text = "${written}", size = 10, spacing = 1, font = "Lobster", direction = "ltr");`;
    expect(letteringIn(csg, version)).toEqual([{ text: 'Li "T" \\n', font: 'Lobster' }]);
  });

  it.each([
    ['EXPORT-ERROR: Manifold->PolySet failed', 'template', 'Manifold->PolySet failed'],
    [
      "WARNING: Can't open library 'write/Write.scad'. in file a.scad, line 1",
      'lacksFile',
      'write/Write.scad',
    ],
    [
      "WARNING: Can't find include file 'BOSL2/std.scad'. in file a.scad, line 1",
      'lacksFile',
      'BOSL2/std.scad',
    ],
    ["WARNING: Parameter set 'order' not found", 'template', "Parameter set 'order' not found"],
    [
      "WARNING: Ignoring unknown function 'textmetrics'",
      'template',
      "Ignoring unknown function 'textmetrics'",
    ],
  ])('spoils the part with %s', (line, code, detail) => {
    expect(messagesIn(`ECHO: 1\n${line}\n`).problem).toEqual({ code, detail });
  });

  it('only warns about a font, and once', () => {
    const line = "FONT-WARNING: Could not parse font 'a:b'\r\n";
    expect(messagesIn(line + line)).toEqual({ problem: null, warnings: ["Could not parse font 'a:b'"] });
  });

  it('lists the files that were read', () => {
    expect(dependenciesIn('a.csg: \\\r\n\t/my\\ fonts/a.ttf \\\r\n\ta.scad\r\n')).toEqual([
      '/my fonts/a.ttf',
      'a.scad',
    ]);
  });
});
