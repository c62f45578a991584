/** What Bambu Studio and OrcaSlicer share. Each gets a project with the profile's settings, and all that it writes is checked. */
import { join } from 'node:path';
import { toolsOf } from '#shared/domain/files/profiles.ts';
import { MAX_REPORT_LINES } from '#shared/domain/slicing/schema.ts';
import { SlicedFileError } from '../../slicer/errors.ts';
import type { Workspace } from '../claims.ts';
import { blameSlicer, examine } from '../examine.ts';
import { oneLine, SliceError, sliceError } from '../program.ts';
import type { Project, Session, Sliced, Slicer, SliceRequest } from '../slicer.ts';
import { plateSettings } from './bed.ts';
import { callSlicer, type Member, PROJECT } from './call.ts';
import { differencesOf } from './check.ts';
import { changedSettings } from './check-settings.ts';
import type { Difference } from './expected.ts';
import { completePackage, readSliced } from './files.ts';
import { changesFor, listOf, projectSettings, towerSettings } from './settings.ts';

function refuseAny(differences: readonly Difference[]): void {
  const [first] = differences;
  if (first === undefined) return;
  const report = differences.map(({ code, detail }) => oneLine(`${code} ${detail}`));
  throw new SliceError({ code: first.code, detail: oneLine(first.detail), report });
}

async function open(member: Member, workspace: Workspace, request: SliceRequest): Promise<Session> {
  const { cwd, version } = workspace;
  const { profile: file, profilePath } = request;
  const isPackaged = file.format === '3mf';
  const {
    gcode: profile,
    saved,
    modelId,
  } = await readSliced(profilePath, isPackaged, file.plates[0]?.index).catch((error: unknown) => {
    throw error instanceof SlicedFileError ? sliceError('noSettings', error) : error;
  });
  if (listOf(profile.settings, 'nozzle_diameter').length > 1) throw sliceError('twoNozzles');
  const own = changesFor(member, profile.settings, request.settings);
  const layout = plateSettings(member, new Map([...profile.settings, ...Object.entries(own)]), profile.start);
  if (layout === null || profile.version === '' || !profile.settings.has('machine_start_gcode'))
    throw sliceError('noSettings');

  async function slice(project: Project): Promise<Sliced> {
    const changes = { ...own, ...towerSettings(project) };
    await project.write(
      {
        slicer: 'bambu',
        profile: {
          application: `${member.name}-${profile.version}`,
          settings: projectSettings(profile.settings, saved, changes),
        },
      },
      join(cwd, PROJECT),
    );
    const output = await callSlicer(member, workspace, isPackaged);
    const path = isPackaged ? join(cwd, 'plate.gcode.3mf') : output.path;
    if (isPackaged) await completePackage(output.path, path, modelId).catch(blameSlicer);
    const { gcode } = await readSliced(path, isPackaged).catch(blameSlicer);
    // The program has been updated since it was found, and has to slice the test part again.
    if (version !== '' && gcode.version !== '' && gcode.version !== version) throw sliceError('unavailable');
    const settings = new Map([...profile.settings, ...Object.entries(changes)]);
    const expected = {
      profile,
      settings,
      tools: toolsOf(file),
      objects: project.objects,
      ejects: file.ejects,
    };
    const scanned = await examine(workspace, file, path).catch((error: unknown) => {
      // Another filament is the better reason.
      if (error instanceof SliceError && gcode.settings.size > 0) refuseAny(changedSettings(expected, gcode));
      throw error;
    });
    refuseAny(differencesOf(expected, gcode, scanned.plate));
    return { ...output, ...scanned, path, version: gcode.version, hasConflict: false };
  }
  /** Adds what a report needs to know of this computer. */
  function withReport(error: unknown): never {
    if (!(error instanceof SliceError)) throw error;
    const program = `program: ${member.name} ${version || 'of unknown version'} on ${process.platform}`;
    const report = [program, ...(error.problem.report ?? [])].slice(0, MAX_REPORT_LINES);
    throw new SliceError({ ...error.problem, report }, { cause: error });
  }
  return { settings: layout, slice: (project) => slice(project).catch(withReport) };
}

export const familyMember = (member: Member): Slicer => ({
  search: {
    name: member.name,
    consoleProgram: (path) => path,
    versionFlag: '--help',
    versionIn: (help) => new RegExp(`^${member.name}-(\\d[\\w.-]{0,39}):`, 'm').exec(help)?.[1] ?? null,
    maySayNothing: true,
  },
  open: (workspace, request) => open(member, workspace, request),
});
