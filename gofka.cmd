@echo off
rem gofka [COMMAND...]: starts a node, or runs a command of the command line. The script gofka does the same elsewhere.
rem
rem   JAVA_HOME                    the Java to use, unless the installation has a folder runtime; default: the PATH's
rem   GOFKA_OPTS                   further options for the JVM
rem   KAFKA_HEAP_OPTS, KAFKA_OPTS  further options for the JVM of a node only
rem
rem Paths may contain parentheses and exclamation marks, so there are no blocks and no delayed expansion.
setlocal EnableExtensions DisableDelayedExpansion

for %%f in ("%~dp0..\gofka.jar") do set "_jar=%%~ff"
set "_problem=%_jar% is missing. Leave this script in the folder bin of the archive, and add that to the PATH."
set "_checkout="
if exist "%~dp0pom.xml" for %%f in ("%~dp0.") do set "_checkout=%%~ff"
if defined _checkout set "_jar=%~dp0target\gofka.jar"
if defined _checkout goto java
if not exist "%_jar%" goto fail
if not exist "%~dp0..\runtime" goto java
for %%f in ("%~dp0..\runtime\bin\java.exe") do set "_java=%%~ff"
set "_problem=%_java% is missing. Install Gofka again, for this platform."
goto found

:java
set "_java="
set "_problem=There is no Java on the PATH. Install Java 25 or later, or set JAVA_HOME."
for %%f in (java.exe) do set "_java=%%~$PATH:f"
if not defined JAVA_HOME goto found
set "_home=%JAVA_HOME:"=%"
set "_java=%_home%\bin\java.exe"
set "_problem=JAVA_HOME is %_home%, which has no bin\java.exe. Correct it, or unset it."
:found
if not defined _java goto fail
if not exist "%_java%" goto fail

rem A Java names its version in a file. An installer's program in its place is asked, and a good answer is kept.
set "_version="
set "_folder=%LOCALAPPDATA%\gofka"
set "_key=%_java:\=_%"
set "_kept=%_folder%\%_key::=%.release"
for %%f in ("%_java%\..\..\release") do set "_release=%%~ff"
set "_read=%_release%"
if not exist "%_read%" set "_read=%_kept%"
if exist "%_read%" for /f "usebackq tokens=1,2 delims==" %%a in ("%_read%") do if "%%a"=="JAVA_VERSION" set _version=%%b
if defined _version goto check
:ask
set "_version="
set "_read="
for /f "tokens=2,3" %%a in ('call "%_java%" -version 2^>^&1') do if "%%a"=="version" set "_version=%%~b"
set "_problem=%_java% doesn't run."
if not defined _version goto fail
:check
set "_version=%_version:"=%"
for /f "delims=.-+" %%a in ("%_version%") do set "_major=%%a"
rem A kept answer may be too old for this release, and the user may have chosen a newer Java since.
if %_major% LSS 25 if "%_read%"=="%_kept%" goto ask
set "_problem=Gofka needs Java 25 or later, but %_java% is %_version%. Set JAVA_HOME to a newer one."
if %_major% LSS 25 goto fail
if exist "%_release%" goto build
rem That program may choose another Java at any call.
set "_major=unknown"
if not defined LOCALAPPDATA goto build
if not exist "%_folder%" mkdir "%_folder%" 2>nul
if not defined _read (>"%_kept%" echo JAVA_VERSION="%_version%") 2>nul

rem The input and the standard output belong to the command.
:build
set "_sources="
if not defined _checkout goto options
set _sources="-Dgofka.checkout=%_checkout%"
if exist "%_jar%" if not exist "%_checkout%\target\gofka.unfinished" goto options
set "_problem=Building Gofka needs a JDK, but %_java% has no javac. Set JAVA_HOME to a JDK."
if not exist "%_java:java.exe=javac.exe%" goto fail
set "_build=%_checkout%\src\main\java\io\gofka\node\packaging\FirstBuild.java"
"%_java%" -Xmx128m -XX:TieredStopAtLevel=1 -XX:-UsePerfData "%_build%" "%_checkout%" <nul 1>&2
if not "%ERRORLEVEL%"=="0" exit /b 1

:options
set "_word=%~1"
if not defined _word set "_word=server"
set "_word=%_word:"=%"
set "_collector=-XX:+UseSerialGC"
set "_options=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4 -XX:-UsePerfData"
set _own=%GOFKA_OPTS%
if "%_word%"=="dev" set "_options=-XX:+ExitOnOutOfMemoryError -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
if "%_word%"=="demo" set "_options=-XX:TieredStopAtLevel=1"
rem These may run long enough for the second compiler to pay.
for %%c in (produce consume perf dashboard) do if "%_word%"=="%%c" set "_options="
if not "%_word%"=="server" goto chosen
set "_options=-XX:+ExitOnOutOfMemoryError -XX:InlineSmallCode=500 -XX:FreqInlineSize=100"
set "_collector="
set _own=%GOFKA_OPTS% %KAFKA_HEAP_OPTS% %KAFKA_OPTS%

rem What the user has chosen is left alone. Two collectors would keep the JVM from starting.
:chosen
set _chosen=. %_own% %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %_JAVA_OPTIONS% .
set "_chosen=%_chosen:"=%"
if not "%_chosen:GC =%"=="%_chosen%" set "_collector="
if not "%_chosen:@=%"=="%_chosen%" set "_collector="
rem With this target, which Kafka's script has too, G1 keeps the young generation small while many objects survive.
set "_pause="
if "%_word%"=="server" set "_pause=-XX:MaxGCPauseMillis=20"
if not "%_chosen:UseParallelGC=%"=="%_chosen%" set "_pause="
if not "%_chosen:GCPause=%"=="%_chosen%" set "_pause="
if not "%_chosen:@=%"=="%_chosen%" set "_pause="
rem The JVM warns on the standard output, also about a class-data archive that is out of date.
set "_quiet=cds*=off,aot*=off"
set _log=-XX:+DisplayVMOutputToStderr -Xlog:all=off "-Xlog:all=warning,%_quiet%:stderr"
if not "%_chosen:-Xlog=%"=="%_chosen%" set _log="-Xlog:%_quiet%"
rem A later Java may drop this value, and would then refuse to start.
if "%_major%"=="25" set "_options=%_options% --sun-misc-unsafe-memory-access=allow"

rem After a command or a start, Gofka makes the archives in the background if one is missing, out of date or damaged.
rem The JVM crashes on a damaged archive unless it verifies the checksums.
set "_classes="
if not defined LOCALAPPDATA goto run
if not "%_chosen:-Xshare=%"=="%_chosen%" goto run
if not "%_chosen:Archive=%"=="%_chosen%" goto run
if not "%_chosen:AOT=%"=="%_chosen%" goto run
set "_key=%_jar:\=_%"
set "_archive=%_folder%\%_version%-%_key::=%.jsa"
set _classes="-Dgofka.class.archive=%_archive%"
if "%_word%"=="server" set "_archive=%_archive%.node"
if "%_word%"=="dev" set "_archive=%_archive%.dev"
rem The JVM can crash on an archive that is cut short, even while it verifies the checksums.
if not exist "%_archive%" goto run
if not exist "%_archive%.crc" goto run
set "_whole="
for %%f in ("%_archive%") do set "_length=%%~zf"
for /f "usebackq" %%a in ("%_archive%.crc") do if "%%a"=="%_length%" set "_whole=yes"
if defined _whole set _classes=%_classes% -XX:+VerifySharedSpaces "-XX:SharedArchiveFile=%_archive%"

:run
"%_java%" %_options% %_collector% %_pause% %_log% %_own% %_classes% %_sources% "-Dgofka.command=%~0" -jar "%_jar%" %*
exit /b %ERRORLEVEL%

:fail
setlocal EnableDelayedExpansion
>&2 echo gofka: !_problem!
exit /b 1
