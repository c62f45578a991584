"""
Runs PrusaLink's whole daemon in the current folder, against the firmware in firmware.py.
Usage: run.py PORT PANEL_PORT. `POST /METHOD/ARGUMENT` on the second port calls a method of `Panel`.
"""
import json
import os
import sys
import threading
import time
import traceback
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest.mock import MagicMock

from firmware import Firmware

for module in ("prctl", "turbojpeg", "zeroconf", "pyudev"):
    sys.modules[module] = MagicMock()

from prusa.connect.printer.files import InotifyHandler
from prusa.link.config import Config, FakeArgs
from prusa.link.daemon import Daemon
from prusa.link.interesting_logger import InterestingLogRotator
from prusa.link.printer_adapter import prusa_link, state_manager
from prusa.link.printer_adapter.file_printer import FilePrinter
from prusa.link.printer_adapter.filesystem import storage
from prusa.link.serial import serial_adapter
from prusa.link.serial.serial_queue import SerialQueue

InterestingLogRotator()
storage.BLACKLISTED_PATHS.clear()
prusa_link.ServiceDiscovery = MagicMock()
serial_adapter.sleep = lambda seconds: time.sleep(min(seconds, 0.2))
RESULT_SECONDS = state_manager.PRINT_END_TIMEOUT


def print_when_ready(file_printer, *arguments, print_file=FilePrinter._print):
    """Avoids two races at the start of a print, each of which kills a thread. See README.md."""
    while file_printer.model.job.selected_file_path is None:
        time.sleep(0.01)
    file_printer.write_file_stats(file_printer.data.file_path, 0, 0)
    print_file(file_printer, *arguments)


FilePrinter._print = print_when_ready


def ignoring_errors(handler):
    """An error about a file that is already gone would drop the later events of its batch. See README.md."""

    def handle(*arguments):
        try:
            handler(*arguments)
        except Exception:
            traceback.print_exc()

    return handle


InotifyHandler.HANDLERS = {flag: ignoring_errors(handler) for flag, handler in InotifyHandler.HANDLERS.items()}


def exclusive(method, lock=threading.RLock()):
    """A confirmation that overlaps the flush at a print's end would drop the next instruction. See README.md."""

    def call(*arguments, **options):
        with lock:
            return method(*arguments, **options)

    return call


SerialQueue._confirmed = exclusive(SerialQueue._confirmed)
SerialQueue.flush_print_queue = exclusive(SerialQueue.flush_print_queue)


class Panel(Firmware):
    def keep_result(self, seconds=RESULT_SECONDS):
        state_manager.PRINT_END_TIMEOUT = float(seconds)

    def flow_percent(self):
        return self.flow

    def starts(self):
        return started

    def is_up(self):
        if daemon.prusa_link is not None:
            daemon.prusa_link.file_printer.new_print_started_signal.connect(note_start)
        return daemon.prusa_link is not None


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        method, *arguments = self.path[1:].split("/")
        result = getattr(panel, method)(*arguments)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(result).encode())

    def log_message(self, *_):
        pass


def note_start(file_printer):
    started.append(os.path.basename(file_printer.data.file_path))


started = []
panel = Panel(os.path.abspath("serial"))
options = FakeArgs("prusalink.ini")
options.address, options.tcp_port, options.serial_port = "127.0.0.1", int(sys.argv[1]), panel.port
daemon = Daemon(Config(options), [])
threading.Thread(target=HTTPServer(("127.0.0.1", int(sys.argv[2])), Handler).serve_forever, daemon=True).start()
sys.exit(daemon.run(daemon=False))
