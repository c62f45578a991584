"""Runs the Klipper host in file-output mode, and stands in for the board that this mode lacks.

The mode has no clock, no temperatures and no connection to lose. This adds all three, and changes nothing else.
The board has power unless the file `off` exists in the working directory. The arguments are Klipper's.
"""
import os

from klippy import mcu
from klippy.printer import main

ROOM = 23.0
DEGREES_PER_SECOND = 50.0
TICK = 0.1

connect_file = mcu.MCU._connect_file


def connect(board):
    printer = board.get_printer()
    args = printer.get_start_args()
    args["debugoutput"] = os.devnull
    if os.path.exists("off"):
        raise mcu.error("mcu 'mcu': Unable to connect")
    connect_file(board)
    reactor = printer.get_reactor()
    began = reactor.monotonic()
    board.estimated_print_time = lambda now: now - began

    def tick(now):
        if os.path.exists("off"):
            printer.invoke_shutdown("Lost communication with MCU 'mcu'")
            return reactor.NEVER
        for heater in printer.lookup_object("heaters").heaters.values():
            actual = heater.last_temp or ROOM
            step = DEGREES_PER_SECOND * TICK
            change = max(-step, min(step, max(heater.target_temp, ROOM) - actual))
            heater.temperature_callback(now - began, actual + change)
        return now + TICK

    def ready():
        # Klipper skips waiting for moves and heaters if it sees the mode.
        args["debugoutput"] = None
        printer.lookup_object("toolhead").can_pause = True
        reactor.register_timer(tick, reactor.NOW)

    printer.register_event_handler("klippy:ready", ready)


mcu.MCU._connect_file = connect
mcu.MCU.is_fileoutput = lambda board: True
main()
