/** Why a file could not be added or read. */
export const libraryErrors = {
  badFileName: 'The file name must have 1 to 255 characters, without a path or control characters.',
  emptyFile: 'The file is empty.',
  fileTooLarge: 'The file is larger than 2 GB.',
  notSliced: 'This file has not been sliced. Slice it, export the G-code or sliced plate, and add that file.',
  notModel: 'This is a sliced file, not a model.',
  emptyModel: 'This model has no shape to print. Export it again with the part selected.',
  modelTooComplex:
    'This model is too detailed to read. The limits are 5 million triangles, 250 MB of STEP and 2 minutes. Export a coarser one.',
  unsupportedFile:
    'This is neither a sliced file (.gcode, .bgcode, .gcode.3mf, .ufp) nor a model (.stl, .3mf, .obj, .step).',
  damagedFile: 'The file is incomplete or damaged. Export it again.',
  unsafeArchive:
    'The archive was refused because it has unsafe paths or more than 64 plates, or unpacks to more than 8 GB or 200 times its size.',
  nothingInZip: 'This ZIP file holds no model or sliced file that can be read.',
  tooManyInZip: 'This ZIP file holds more than 200 files. Unpack it, and add those that you need.',
  templateZipTooLarge:
    'A template’s ZIP file can hold 2,000 files and 100 MB. Leave out what it does not need.',
  diskFull: 'There is not enough disk space for this file on this computer.',
  uploadInterrupted: 'The upload was interrupted. Add the file again.',
  fileNotFound: 'This file is not in the library.',
  attachmentNotFound: 'This attachment is not stored. If you have the file, add it to the order again.',
  noThumbnail: 'This plate has no thumbnail.',
  fileUnavailable:
    'No computer with an intact copy of this file can be reached. Turn one on, or add the file again.',
} as const;
