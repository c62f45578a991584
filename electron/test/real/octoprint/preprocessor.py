"""An OctoPrint plugin that changes uploads with certain names, as other plugins or a bad disk would."""
import io

from octoprint.filemanager.util import StreamWrapper

CHANGES = {
    "annotated.gcode": lambda data: data.replace(b"\n", b"\nM117 Printing\n"),
    "truncated.gcode": lambda data: data[: len(data) // 2],
    "garbled.gcode": lambda data: data.replace(b"X1", b"X7", 1),
}


def preprocess(path, file_object, **kwargs):
    if path not in CHANGES:
        return file_object
    with file_object.stream() as stream:
        return StreamWrapper(file_object.filename, io.BytesIO(CHANGES[path](stream.read())))


__plugin_pythoncompat__ = ">=3,<4"
__plugin_hooks__ = {"octoprint.filemanager.preprocessor": preprocess}
