/** What the worker does with a model. See docs/development/orders-and-parts.md#slicing. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileMetadata, Mesh } from '#shared/domain/files/schema.ts';
import type { Placement } from '#shared/domain/parts/schema.ts';
import { Archive } from '../slicer/archive.ts';
import { type ReadAt, readerOf } from '../slicer/bgcode.ts';
import { blameFile } from '../slicer/errors.ts';
import type { Outline } from '../slicer/hull.ts';
import { STL } from '../slicer/model-format.ts';
import { chunksOf } from '../slicer/sliced-file.ts';
import type { Thumbnail } from '../slicer/thumbnails.ts';
import { readObj } from './obj.ts';
import { drawModel } from './picture.ts';
import { copyStep } from './step.ts';
import { encodeStl, place, readStl } from './stl.ts';
import { type Survey, survey } from './survey.ts';
import { read3mfModel } from './three-mf.ts';
import { type Geometry, measure, outlineOf, type ProjectModel } from './triangles.ts';
import { type ProjectOptions, writeProject } from './write-project.ts';
import type { PlacedModel } from '#shared/domain/slicing/packing.ts';

type ModelFile = Readonly<{ path: string; format: FileMetadata['format'] }>;
/** With `copy`, a geometry-only copy is written to that path. Without, the model is measured and drawn. */
export type ModelRequest = ModelFile & Readonly<{ copy?: Placement & Readonly<{ path: string }> }>;
/** Writes a 3MF to `to`: a plate of models, or one model with a body from each of these STL files. */
export type ProjectRequest = Readonly<{ to: string }> &
  (
    | (Readonly<{ models: readonly (ModelFile & PlacedModel)[] }> & ProjectOptions)
    | Readonly<{ bodies: readonly string[] }>
  );
/** A copy has only its outline from above. Empty for a STEP file. */
export type ModelSummary = Readonly<{ mesh?: Mesh; picture?: Thumbnail; outline?: Outline }>;

const WRITE_LENGTH = 1024 * 1024;

async function readGeometry({ path, format }: ModelFile, read: ReadAt, size: number): Promise<Geometry> {
  if (format === '3mf') return Archive.open(path, read3mfModel);
  if (format === 'obj') return { triangles: await readObj(chunksOf(read, size)) };
  const start = await read(0, STL.headerBytes + STL.facetBytes);
  return { triangles: await readStl(chunksOf(read, size), start, size) };
}

async function writeStep(read: ReadAt, size: number, path: string): Promise<void> {
  let pending = '';
  writeFileSync(path, '');
  await copyStep(chunksOf(read, size), size, (text) => {
    pending += text;
    if (pending.length < WRITE_LENGTH) return;
    appendFileSync(path, pending);
    pending = '';
  });
  appendFileSync(path, pending);
}

async function openGeometry(model: ModelFile): Promise<Geometry> {
  const file = await open(model.path);
  try {
    return await readGeometry(model, readerOf(file), (await file.stat()).size);
  } catch (error) {
    throw blameFile(error, 'damaged');
  } finally {
    await file.close();
  }
}

async function toProjectModel(model: ModelFile & PlacedModel): Promise<ProjectModel> {
  const { triangles, bodies: counts = [triangles.length / 9] } = await openGeometry(model);
  place(triangles, model.placement);
  let end = 0;
  const bodies = counts.map((count, position) => ({
    triangles: triangles.subarray(end, (end += 9 * count)),
    tool: model.tools[position] ?? 0,
  }));
  return { bodies, copies: model.copies };
}

async function makeProject(request: ProjectRequest): Promise<void> {
  if ('models' in request)
    return writeProject(request.to, await Promise.all(request.models.map(toProjectModel)), request);
  const bodies = await Promise.all(
    request.bodies.map(async (path, tool) => ({
      triangles: (await openGeometry({ path, format: 'stl' })).triangles,
      tool,
    })),
  );
  const copies = [{ name: 'model', x: 0, y: 0, isTurned: false }];
  return writeProject(request.to, [{ bodies, copies }], { slicer: 'prusa' });
}

/**
 * Blocks its thread, so a workstation calls it through `readModelInWorker`.
 * @throws SlicedFileError if the content is at fault, or the system's error
 */
export async function readModel(request: ModelRequest | ProjectRequest): Promise<ModelSummary> {
  if ('to' in request) return makeProject(request).then(() => ({}));
  const { copy, ...model } = request;
  const file = await open(model.path);
  try {
    const read = readerOf(file);
    const { size } = await file.stat();
    if (model.format === 'step') {
      await (copy ? writeStep(read, size, copy.path) : copyStep(chunksOf(read, size), size, () => undefined));
      return {};
    }
    const { triangles, ...project } = await readGeometry(model, read, size);
    if (!copy)
      return {
        mesh: { ...measure(triangles), ...project },
        picture: await drawModel(triangles, project.bodies),
      };
    place(triangles, copy);
    writeFileSync(copy.path, encodeStl(triangles));
    return { outline: outlineOf(triangles) };
  } catch (error) {
    throw blameFile(error, 'damaged');
  } finally {
    await file.close();
  }
}

/** The paths of STL files that are printed as one model. */
export type SurveyRequest = Readonly<{ surveyed: readonly string[] }>;

/** Blocks its thread and throws like `readModel`. */
export async function surveyModel({ surveyed }: SurveyRequest): Promise<Survey> {
  const bodies = await Promise.all(surveyed.map((path) => openGeometry({ path, format: 'stl' })));
  return survey(bodies.map(({ triangles }) => triangles));
}
