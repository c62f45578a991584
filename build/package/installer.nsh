; Extra steps of the per-machine Windows installer.
; The firewall rules apply only to this program, and only on private and domain networks.

!define PRINTRAFT_LINK_KEY "Software\Classes\printraft"
!define PRINTRAFT_RUN_KEY "Software\Microsoft\Windows\CurrentVersion\Run"

!macro printraftDropRules
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name="PrintRaft on the local network"'
  Pop $0
!macroend

!macro printraftAllow PROTOCOL PORTS
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="PrintRaft on the local network" dir=in action=allow program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" protocol=${PROTOCOL} localport=${PORTS} profile=private,domain'
  Pop $0
  ${If} $0 != 0
    DetailPrint "Could not add a firewall rule for ${PROTOCOL}: Windows will ask when PrintRaft first starts."
  ${EndIf}
!macroend

!macro customInstall
  ; Remove existing rules first, so that an update does not duplicate them.
  !insertmacro printraftDropRules
  ; `npm run dist` sets these from the list of listeners: see firewall.ts.
  !insertmacro printraftAllow tcp "$%PRINTRAFT_TCP_PORTS%"
  !insertmacro printraftAllow udp "$%PRINTRAFT_UDP_PORTS%"
  ; Invitation links. The -- keeps a crafted link from being read as a command-line switch.
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}" "" "URL:PrintRaft invitation"
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}" "URL Protocol" ""
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" -- "%1"'
  ; Users can turn this off under Startup apps in Task Manager.
  WriteRegStr HKLM "${PRINTRAFT_RUN_KEY}" "PrintRaft" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" --hidden'
!macroend

!macro customUnInstall
  !insertmacro printraftDropRules
  DeleteRegKey HKLM "${PRINTRAFT_LINK_KEY}"
  DeleteRegValue HKLM "${PRINTRAFT_RUN_KEY}" "PrintRaft"
  ; Electron adds a shortcut for its notifications to the user's own Start menu. Other users' are out of reach.
  ${IfNot} ${isUpdated}
    SetShellVarContext current
    Delete "$SMPROGRAMS\${PRODUCT_NAME}.lnk"
    SetShellVarContext all
  ${EndIf}
!macroend
