@echo off
rem The jangada command for Windows. docs/reference/platforms.md says which commands work there.
rem
rem   JAVA_HOME           the JDK to use, unless the installation has a runtime (default: java on the PATH)
rem   JANGADA_JAVA_HOME   overrides JAVA_HOME and the installation's runtime
rem   JANGADA_JAVA_OPTS   additional JVM options, such as -Xmx2g
rem
rem No path is expanded inside parentheses, because "Program Files (x86)" would end the block.
setlocal DisableDelayedExpansion

for %%D in ("%~dp0..") do set "HOME_DIR=%%~fD"
set "DIST=%HOME_DIR%"
if exist "%HOME_DIR%\pom.xml" set "DIST=%HOME_DIR%\cli\target\dist"
if not exist "%DIST%\lib\jangada-cli.jar" goto notBuilt

set "JAVA="
for %%J in (java.exe) do set "JAVA=%%~$PATH:J"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
if exist "%HOME_DIR%\runtime\bin\java.exe" set "JAVA=%HOME_DIR%\runtime\bin\java.exe"
if defined JANGADA_JAVA_HOME set "JAVA=%JANGADA_JAVA_HOME%\bin\java.exe"
if not defined JAVA goto noJava
if not exist "%JAVA%" goto wrongJava

rem A java.exe on the PATH may be a stub without a release file. Its version is then unknown.
for %%J in ("%JAVA%") do set "RELEASE=%%~dpJ..\release"
set "FEATURE=25"
if exist "%RELEASE%" for /f "usebackq tokens=1,2 delims==.-+" %%A in ("%RELEASE%") do if "%%A"=="JAVA_VERSION" set "FEATURE=%%B"
set FEATURE=%FEATURE:"=%
if %FEATURE% LSS 25 goto oldJava

"%JAVA%" "-Djangada.home=%HOME_DIR%" "@%HOME_DIR%\bin\jvm\all.args" %JANGADA_JAVA_OPTS% -jar "%DIST%\lib\jangada-cli.jar" %*
exit /b %ERRORLEVEL%

:notBuilt
>&2 echo jangada: "%DIST%\lib\jangada-cli.jar" does not exist. In a clone, run: mvn -DskipTests -pl cli -am package
exit /b 1

:noJava
>&2 echo jangada: no Java found: install a JDK 25 or newer, or set JAVA_HOME to one
exit /b 1

:wrongJava
>&2 echo jangada: "%JAVA%" does not exist: set JANGADA_JAVA_HOME or JAVA_HOME to a JDK 25 or newer
exit /b 1

:oldJava
>&2 echo jangada: Java 25 or newer is required, but "%JAVA%" is older: install a JDK 25 or newer, or set JANGADA_JAVA_HOME to one
exit /b 1
